/** A process that checks one mission after another, for provers.ts. */
import { proveHere, type Job } from "./prove-here";

process.on("message", (job: Job) => {
  void proveHere(job).then((findings) => process.send?.(findings));
});
