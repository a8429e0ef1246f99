/** The finales' outlines, for their routes. */
import { componentsOutline } from "@/cluster/finale/components/outline";
import { nodeOutline } from "@/cluster/finale/node/outline";
import type { FinaleOutline } from "@/cluster/finale/outline";

export { componentsOutline, type FinaleOutline };

/** The finales whose pages are below that of the five components. */
const others: readonly FinaleOutline[] = [nodeOutline];

export const findOutline = (id: string): FinaleOutline | undefined =>
  others.find((outline) => outline.id === id);
