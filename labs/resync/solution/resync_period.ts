import type { Random } from "@reconcile/api";

/**
 * Returns a function that picks a random resync period between `min` and twice `min`, in ms, so
 * that informers do not all resync at the same time (`ResyncPeriod` in
 * cmd/kube-controller-manager/app).
 */
export function resyncPeriod(min: number, random: Random): () => number {
  return () => min * (1 + random.next());
}
