"use client";
/** All lessons share one bundle. These wrappers keep the exercises' editor out of it. */
import { lazyPart } from "@/lib/ui/loading/lazy-part";

export const LazyExercise = lazyPart(
  async () => (await import("./exercise.client")).GradedExercise,
);
export const LazyCompare = lazyPart(async () => (await import("./exercise.client")).Compare);
