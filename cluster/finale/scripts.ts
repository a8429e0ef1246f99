import type { FinaleId } from "@/lib/contract/finale";
import { componentsScript } from "./components/script";
import { nodeScript } from "./node/script";
import { operatorScript } from "./operator/script";
import type { FinaleScript } from "./script";

/** The finales that the worker can play. */
export const scripts: Readonly<Record<FinaleId, FinaleScript>> = {
  components: componentsScript,
  node: nodeScript,
  operator: operatorScript,
};
