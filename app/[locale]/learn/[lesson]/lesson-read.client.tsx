"use client";

import { useMemo } from "react";
import { knownProgress, readerProgress } from "@/lib/progress/client/reader";
import { useReader } from "@/lib/progress/client/use-reader";
import { ReadMark, type ReadStore } from "@/lib/ui/lesson/read-mark";

export function LessonRead({
  lesson,
  minutes,
  strings,
}: {
  lesson: string;
  minutes: number;
  strings: { mark: string; done: string; failed: string };
}) {
  // The quiz can mark the lesson too. A new store makes ReadMark check again.
  const isKnownAsRead = useReader().lessons.includes(lesson);
  const store = useMemo<ReadStore>(
    () => ({
      isRead: async () =>
        isKnownAsRead || ((await (await knownProgress())?.lessonsRead())?.has(lesson) ?? false),
      markRead: async () => (await readerProgress()).markLessonRead(lesson),
    }),
    [lesson, isKnownAsRead],
  );
  return <ReadMark store={store} minutes={minutes} strings={strings} />;
}
