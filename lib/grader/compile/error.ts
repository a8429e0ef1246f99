import type { Position, Stop } from "../../contract/report";
import type { Text } from "../../contract/text";

/** Ends a compilation. Holds the report's `stop`. */
export class CompileError extends Error {
  readonly stop: Stop;

  /** `said` is a parser's message, or our own in both languages. */
  constructor(said: string | Text, at?: Position) {
    super(typeof said === "string" ? said : said.en);
    this.stop = {
      code: "compile-error",
      message: this.message.slice(0, 500),
      ...(typeof said === "string" ? {} : { explanation: said }),
      ...(at ? { at } : {}),
    };
  }
}
