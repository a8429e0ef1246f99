import type { Locale } from "@/lib/i18n/locales";
import { eventMessages } from "@/lib/i18n/messages/trace-events";
import type { Json } from "@/lib/sim";
import { objectOf } from "../read-json";
import { formatBriefly } from "./format";

/** Characters of a state that is told as a whole; of a longer one, what has changed. */
const whole = 90;
const room = 160;

/** A process's new state as a sentence: as a whole where it is short, else what is different from before, with `…` for the rest. */
export function tellState(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string {
  const words = eventMessages[locale].tell;
  if (state === null) return words.noState(process);
  const all = formatBriefly(state, room);
  const [now, then] = [objectOf(state), objectOf(before)];
  if (all.length <= whole || now === undefined || then === undefined)
    return words.state(process, all);
  const changed = Object.entries(now).filter(([name, value]) => !same(value, then[name]));
  const gone = Object.keys(then).filter((name) => !(name in now));
  if (changed.length + gone.length === 0) return words.sameState(process);
  const told = [
    ...changed.map(([name, value]) => `${name}: ${tellField(value, then[name])}`),
    ...gone.map((name) => `${name}: –`),
  ].join(", ");
  const kept = Object.keys(now).length > changed.length;
  return words.state(process, kept ? `{ … ${formatBriefly(told, room)} }` : all);
}

/** A field's value; of a list that has only grown, its new items. */
function tellField(value: Json | undefined, before: Json | undefined): string {
  const grown =
    Array.isArray(value) &&
    Array.isArray(before) &&
    before.length > 0 &&
    value.length > before.length &&
    same(value.slice(0, before.length), before);
  if (grown) return `[… ${formatBriefly(value.slice(before.length), room).slice(1)}`;
  // In a list a text keeps the quotes that it needs.
  return typeof value === "string"
    ? formatBriefly([value], room).slice(1).replace(/\]$/, "")
    : formatBriefly(value, room);
}

function same(a: Json | undefined, b: Json | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
