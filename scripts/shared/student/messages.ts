import { fill } from "@/lib/i18n/fill";
import type { Text } from "@/lib/contract/text";
import * as terminal from "@/lib/i18n/messages/terminal";

export function message(
  code: Exclude<keyof typeof terminal.en, "settings">,
  values: Readonly<Record<string, string | number>> = {},
): Text {
  return { en: fill(terminal.en[code], values), zh: fill(terminal.zh[code], values) };
}

/** A problem that the student can fix. It is printed without a stack trace. */
export class Refusal extends Error {
  readonly text: Text;

  constructor(text: Text) {
    super(text.en);
    this.text = text;
  }
}
