/** The finales' outlines, for their routes. */
import { componentsOutline } from "@/cluster/finale/components/outline";
import { nodeOutline } from "@/cluster/finale/node/outline";
import { operatorOutline } from "@/cluster/finale/operator/outline";
import { partOf, type FinaleOutline, type Part } from "@/cluster/finale/outline";
import type { FinaleId } from "@/lib/contract/finale";

export { componentsOutline, type FinaleOutline };

/** The finales whose pages are below that of the five components. */
const others: readonly FinaleOutline[] = [operatorOutline, nodeOutline];

export const findOutline = (id: string): FinaleOutline | undefined =>
  others.find((outline) => outline.id === id);

/** Finds a lab's part in one of those finales. */
export function findFinalePart(lab: string): { finale: FinaleId; part: Part } | undefined {
  const outline = others.find((one) => partOf(one, lab));
  return outline && { finale: outline.id, part: partOf(outline, lab)! };
}
