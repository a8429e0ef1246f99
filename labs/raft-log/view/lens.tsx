import type { TraceLens } from "@/lib/ui/trace-viewer/lens";
import { roleSpans } from "../../raft-election/view/read";
import { Picture } from "./picture";
import { messageWord } from "./read";
import { messagePhrase, tellState } from "./sentences";

/** Traces of replicated logs: what a message brings on its arrow, leaders as stretches of their lanes, the logs slot by slot. */
const lens: TraceLens = {
  spans: roleSpans,
  message: messageWord,
  messagePhrase,
  state: tellState,
  Picture,
};

export default lens;
