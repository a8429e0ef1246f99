import { jitterFactor, type ElectionTimes } from "./config";

/** Stage 6. Throws if the timing settings are invalid. */
export function validateTimes(times: ElectionTimes): void {
  throw new Error("not written yet: validateTimes");
}
