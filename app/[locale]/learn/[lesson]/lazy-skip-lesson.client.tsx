"use client";
import { lazyPart } from "@/lib/ui/loading/lazy-part";

/** All lessons share one bundle, and few can be skipped. */
export const LazySkipLesson = lazyPart(async () => (await import("./skip-lesson.client")).default);
