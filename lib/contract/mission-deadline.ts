import type { Rule } from "./mission";

/** The seconds that a rule such as `elapsed <= 240` allows. Undefined if there is no such rule. */
export function secondsAllowed(rules: readonly Pick<Rule, "check">[]): number | undefined {
  const limits = rules.flatMap(
    ({ check }) => /^\s*elapsed\s*<=?\s*(\d+)\s*$/.exec(check)?.[1] ?? [],
  );
  return limits.length > 0 ? Math.min(...limits.map(Number)) : undefined;
}
