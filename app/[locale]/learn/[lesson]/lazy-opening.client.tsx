"use client";
import { lazyPart } from "@/lib/ui/loading/lazy-part";

/** All lessons share one bundle. This keeps the editor and the grader out of it. */
export const LazyOpening = lazyPart(async () => (await import("./opening.client")).default);
