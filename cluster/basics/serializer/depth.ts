/** Kubernetes allows 10,000 levels. Here, the cost of a write grows with its depth, and recursion must fit every engine's stack. */
export const maxObjectDepth = 100;
/** A document may wrap an object in a patch or a list, and `managedFields` repeats it a few levels down. */
export const maxDocumentDepth = 2 * maxObjectDepth;

export const tooDeepMessage = `exceeded max depth: this simulated cluster accepts objects that are nested up to ${maxObjectDepth} levels deep`;

/** Whether maps and lists are nested more than `levels` deep. It looks no deeper than that. */
export function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return levels === 0 || Object.values(value).some((child) => isDeeperThan(levels - 1, child));
}
