import { fill } from "./fill";
import { en, zh } from "./messages/limits";
import { Problem } from "./problem";

/** A `too-large` problem whose message names the limit that was exceeded. */
export class TooLarge extends Problem {
  /** @param limit in bytes for a request or source, otherwise a count */
  constructor(
    what: keyof typeof en,
    limit: number,
    details: Readonly<Record<string, unknown>> = {},
  ) {
    const size = limit < 1e6 ? `${limit / 1e3} kB` : `${limit / 1e6} MB`;
    const text = { en: fill(en[what], { size, limit }), zh: fill(zh[what], { size, limit }) };
    super("too-large", { ...details, limit }, text);
  }
}
