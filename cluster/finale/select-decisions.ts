import type { LoggedDecision } from "./decision-log";

/** More rows than this would not fit beside the picture. A decision that breaks a rule takes two. */
const mostRows = 7;
/** A broken function usually breaks its rule in every call. */
const mostOfOneFunction = 2;

/** Chooses the decisions that a stop lists, in their order. Those that break a rule get their room first. */
export function selectDecisions(all: readonly LoggedDecision[]): LoggedDecision[] {
  const distinct = keepFirst(all, 1, ({ text, violation }) => `${text.en} ${violation?.en}`);
  const violations = distinct.filter(({ violation }) => violation);
  const broken = keepFirst(violations, mostOfOneFunction, ({ file, call }) => `${file} ${call}`);
  const room = Math.max(0, mostRows - 2 * broken.length);
  const others = distinct.filter(({ violation }) => !violation).slice(0, room);
  return distinct.filter((decision) => broken.includes(decision) || others.includes(decision));
}

/** Keeps the first few items of each key. */
function keepFirst<T>(items: readonly T[], most: number, keyOf: (item: T) => string): T[] {
  const counts = new Map<string, number>();
  return items.filter((item) => {
    const earlier = counts.get(keyOf(item)) ?? 0;
    counts.set(keyOf(item), earlier + 1);
    return earlier < most;
  });
}
