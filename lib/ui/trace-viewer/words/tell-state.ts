import type { Locale } from "@/lib/i18n/locales";
import { eventMessages } from "@/lib/i18n/messages/trace-events";
import type { Json } from "@/lib/sim";
import { objectOf } from "../read-json";
import { formatBriefly } from "./format";

/** A state of up to this many characters is shown whole. A longer one shows only its changes. */
const maxWholeLength = 90;
const maxLength = 160;

/** A process's new state as a sentence: as a whole where it is short, else what is different from before, with `…` for the rest. */
export function tellState(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string {
  const words = eventMessages[locale].tell;
  if (state === null) return words.noState(process);
  const wholeText = formatBriefly(state, maxLength);
  const fields = objectOf(state);
  const previousFields = objectOf(before);
  if (wholeText.length <= maxWholeLength || fields === undefined || previousFields === undefined)
    return words.state(process, wholeText);
  const changed = Object.entries(fields).filter(
    ([name, value]) => !isSameJson(value, previousFields[name]),
  );
  const removed = Object.keys(previousFields).filter((name) => !(name in fields));
  if (changed.length + removed.length === 0) return words.sameState(process);
  const changesText = [
    ...changed.map(([name, value]) => `${name}: ${tellField(value, previousFields[name])}`),
    ...removed.map((name) => `${name}: –`),
  ].join(", ");
  const hasUnchangedFields = Object.keys(fields).length > changed.length;
  return words.state(
    process,
    hasUnchangedFields ? `{ … ${formatBriefly(changesText, maxLength)} }` : wholeText,
  );
}

/** A field's value; of a list that has only grown, its new items. */
function tellField(value: Json | undefined, before: Json | undefined): string {
  const grown =
    Array.isArray(value) &&
    Array.isArray(before) &&
    before.length > 0 &&
    value.length > before.length &&
    isSameJson(value.slice(0, before.length), before);
  if (grown) return `[… ${formatBriefly(value.slice(before.length), maxLength).slice(1)}`;
  // In a list a text keeps the quotes that it needs.
  return typeof value === "string"
    ? formatBriefly([value], maxLength).slice(1).replace(/\]$/, "")
    : formatBriefly(value, maxLength);
}

function isSameJson(a: Json | undefined, b: Json | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
