import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import type { TraceLens } from "../lens";

/** A state with the names that the lens gives its fields in the reader's language. */
export function nameFields<State extends Json | undefined>(
  state: State,
  locale: Locale,
  lens: TraceLens | undefined,
): State {
  const names = lens?.translations?.[locale];
  return names ? (renamed(state, new Map(Object.entries(names))) as State) : state;
}

function renamed(value: unknown, names: ReadonlyMap<string, string>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => renamed(item, names));
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [names.get(name) ?? name, renamed(item, names)]),
  );
}
