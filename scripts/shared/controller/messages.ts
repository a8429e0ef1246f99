import { fill } from "@/lib/i18n/fill";
import type { Text } from "@/lib/contract/text";
import { en, zh } from "@/lib/i18n/messages/controller";

export function message(
  code: Exclude<keyof typeof en, "faults">,
  values: Readonly<Record<string, string | number>> = {},
): Text {
  return { en: fill(en[code], values), zh: fill(zh[code], values) };
}
