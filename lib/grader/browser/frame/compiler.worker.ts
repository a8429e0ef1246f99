/**
 * The compiler's worker, which is reused between calls. The page enforces its limit by replacing
 * the frame.
 */
import { compile, type CompiledFor } from "../../compile";
import type { SourceFiles } from "../../../contract/report";
import type { FromWorker, ToWorker } from "../protocol";

/** If this is undefined, each call includes its lab. */
let lab: CompiledFor | undefined;

function tell(message: FromWorker): void {
  postMessage(message);
}

onmessage = ({ data }: MessageEvent<ToWorker>) => {
  if (data.type === "setup") {
    lab = data.setup as CompiledFor | undefined;
    // Warm up: the first compilation is many times slower than later ones.
    if (lab) compile(lab.starter, lab);
    tell({ type: "ready" });
  } else {
    const call = lab
      ? { lab, files: data.data as SourceFiles }
      : (data.data as { lab: CompiledFor; files: SourceFiles });
    tell({ type: "result", result: compile(call.files, call.lab) });
  }
};
