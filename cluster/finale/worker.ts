/** The finale's worker in the browser's sandbox, where the student's parts run. */
import { replaceBuiltins } from "@/lib/grader/harness/builtins";
import { ConsoleState, formatLine, installConsole } from "@/lib/grader/harness/console";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { drain } from "@/cluster/session/worker/drain";
import { Finale } from "./finale";
import type { Chapter, FinaleRequest } from "./protocol";
import { scripts } from "./scripts";

type Message = { type: "setup"; setup: string } | { type: "call"; data: FinaleRequest };

let kit: ClusterBundle;
let finale: Finale | undefined;

replaceBuiltins(globalThis);

const state = new ConsoleState();
installConsole(globalThis, () => ({
  state,
  now: finale?.now ?? 0,
  write: (_level, values) => finale?.noteLine(formatLine(values, state.depth)),
}));

self.addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  finale?.noteError(event.reason);
});

async function play({ finale: id, own = {}, ...choice }: FinaleRequest): Promise<Chapter> {
  finale ??= new Finale(scripts[id], { kit, drain }, own);
  return finale.play(choice);
}

self.addEventListener("message", ({ data }: MessageEvent<Message>) => {
  if (data.type === "setup") {
    kit = JSON.parse(data.setup) as ClusterBundle;
    return postMessage({ type: "ready" });
  }
  play(data.data)
    .then((result) => postMessage({ type: "result", result }))
    .catch((error: unknown) => postMessage({ type: "fault", message: String(error) }));
});
