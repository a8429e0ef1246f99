/**
 * The compiler's worker, which is reused between calls. The page enforces its limit by replacing
 * the frame.
 */
import { compile, type CompiledFor } from "../../compile";
import type { Watch } from "../../../contract/inspection";
import type { SourceFiles } from "../../../contract/report";
import { withScratchTest } from "../../compile/scratch";
import { outlineOf, type OutlineRequest } from "../../oral/outline";
import { compileWithProbes } from "../../probes/instrument";
import type { FromWorker, ToWorker } from "../protocol";

export interface CompileCall {
  readonly files: SourceFiles;
  /** It is set for an inspection. */
  readonly probes?: { readonly watch: Watch | undefined };
}

/** The calls that a worker without a lab accepts. */
export type CompilerCall =
  (CompileCall & { readonly lab: CompiledFor }) | { readonly outline: OutlineRequest };

/** If this is undefined, each call includes its lab. */
let lab: CompiledFor | undefined;

function sendToFrame(message: FromWorker): void {
  postMessage(message);
}

onmessage = ({ data }: MessageEvent<ToWorker>) => {
  if (data.type === "setup") {
    lab = data.setup as CompiledFor | undefined;
    // Warm up: the first compilation is many times slower than later ones.
    if (lab) compile(lab.starter, lab);
    sendToFrame({ type: "ready" });
  } else {
    const call = { lab, ...(data.data as object) } as CompilerCall;
    sendToFrame({ type: "result", result: answerCall(call) });
  }
};

function answerCall(call: CompilerCall): unknown {
  if ("outline" in call) return outlineOf(call.outline);
  const compiledFor = withScratchTest(call.lab, call.files);
  if (call.probes) return compileWithProbes(call.files, compiledFor, call.probes.watch);
  return compile(call.files, compiledFor);
}
