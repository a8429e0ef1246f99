import type { MonacoApi } from "../themes";
import * as assistance from "./assistance";
import type { TypeChecker } from "./checker";
import * as edits from "./edits";
import * as symbols from "./symbols";

const features = [
  assistance.offerSuggestions,
  assistance.offerParameters,
  assistance.offerHovers,
  symbols.offerDefinitions,
  symbols.offerReferences,
  symbols.offerHighlights,
  symbols.offerRenaming,
  symbols.offerOutline,
  edits.offerQuickFixes,
  edits.offerFormatting,
];

/** Connects Monaco's language features to the checker. Returns a function that disconnects them. */
export function offerFeatures(api: MonacoApi, checker: TypeChecker): () => void {
  const providers = features.map((offer) => offer(api, checker));
  return () => providers.forEach((provider) => provider.dispose());
}
