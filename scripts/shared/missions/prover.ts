/** A process that checks one mission after another, for provers.ts. */
import { optimizeLate } from "../short-lived";
import { proveHere, type Job } from "./prove-here";

optimizeLate();
process.on("message", (job: Job) => {
  void proveHere(job).then((findings) => process.send?.(findings));
});
