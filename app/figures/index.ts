import type { View } from "@/labs/views";

export type { FigureProps } from "@/lib/ui/figure/props";

/**
 * The first release's list of figures, where a fork may have its own. New figures go in labs/views.ts.
 * The content check reads the names as text, one entry per line.
 */
export const figures: Readonly<Record<string, View["figure"]>> = {};
