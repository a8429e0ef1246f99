import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import type { Json } from "@/lib/sim";
import type { TraceLens } from "../lens";

/** A state with the names that the lens gives its fields in the reader's language. */
export function nameFields<State extends Json | undefined>(
  state: State,
  locale: Locale,
  lens: TraceLens | undefined,
): State {
  const names = lens?.translations?.[locale];
  return names ? (renameKeys(state, new Map(Object.entries(names))) as State) : state;
}

/** What the lens calls an invariant or a process in the reader's language. */
export function nameOf(name: string, locale: Locale, lens: TraceLens | undefined): string {
  const names = lens?.translations?.[locale];
  return names && Object.hasOwn(names, name) ? names[name]! : name;
}

/** The same for a lane. The one without a name is the simulation's own. */
export function nameProcess(process: string, locale: Locale, lens: TraceLens | undefined): string {
  return process === "" ? traceMessages[locale].whole : nameOf(process, locale, lens);
}

function renameKeys(value: unknown, names: ReadonlyMap<string, string>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => renameKeys(item, names));
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [names.get(name) ?? name, renameKeys(item, names)]),
  );
}
