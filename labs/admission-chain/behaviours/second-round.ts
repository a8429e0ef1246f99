import type { ReinvocationContext } from "@reconcile/api";

const requests = new WeakMap<ReinvocationContext, number>();

/**
 * Sets `shouldReinvoke`, as a plugin does. It clears the flag after too many requests, so that a
 * chain that repeats while the flag is set fails with its extra rounds instead of running forever.
 */
export function askForSecondRound(context: ReinvocationContext | undefined, most = 4): void {
  if (context === undefined) return;
  const count = (requests.get(context) ?? 0) + 1;
  requests.set(context, count);
  context.shouldReinvoke = count <= most;
}
