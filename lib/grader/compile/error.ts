import type { Position, Stop } from "../../contract/report";
import type { Text } from "../../contract/text";

/** Ends a compilation. Holds the report's `stop`. */
export class CompileError extends Error {
  readonly stop: Stop;

  /** `problem` is a parser's message, or our own in both languages. */
  constructor(problem: string | Text, at?: Position) {
    super(typeof problem === "string" ? problem : problem.en);
    this.stop = {
      code: "compile-error",
      message: this.message.slice(0, 500),
      ...(typeof problem === "string" ? {} : { explanation: problem }),
      ...(at ? { at } : {}),
    };
  }
}
