import type { Rule } from "./mission";

/** The seconds that a rule such as `elapsed <= 240` allows. Undefined if there is no such rule. */
export function secondsAllowed(rules: readonly Pick<Rule, "check">[]): number | undefined {
  const limits = rules.flatMap(
    ({ check }) => /^\s*elapsed\s*<=?\s*(\d+)\s*$/.exec(check)?.[1] ?? [],
  );
  return limits.length > 0 ? Math.min(...limits.map(Number)) : undefined;
}

/** Whether it is time to warn of a rule's deadline. Both times are in ms on the cluster's clock. */
export const isNearDeadline = (now: number, deadline: number): boolean => now > deadline - 60_000;
