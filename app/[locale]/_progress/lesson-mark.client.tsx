"use client";

import { hasFinishedStage, type StageReference } from "@/lib/contract/split-stages";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/course";
import { useReader } from "@/lib/progress/client/use-reader";
import { LessonMark, type LessonDone } from "@/lib/ui/course/lesson-mark";

export interface MarkedLab {
  readonly id: string;
  readonly stages: readonly StageReference[];
}

interface Props {
  locale: Locale;
  lesson: string;
  labs: readonly MarkedLab[];
  /** On the map there is room for the signs only. */
  compact?: boolean;
}

/** What the reader has done of a lesson. */
export function LiveLessonMark({ lesson, ...rest }: Props) {
  const read = useReader().lessons.includes(lesson);
  return <Marks read={read} {...rest} />;
}

/** How far the reader is with a lab. */
export function LabMark({ locale, lab }: { locale: Locale; lab: MarkedLab }) {
  return <Marks locale={locale} labs={[lab]} read={false} />;
}

function Marks({ locale, read, labs, compact = false }: Omit<Props, "lesson"> & { read: boolean }) {
  const reader = useReader();
  const done = {
    read,
    passed: labs.some(({ id }) => reader.passed.includes(id)),
    verified: labs.some(({ id }) => reader.verified.includes(id)),
    stages: stagesDone(labs, reader.stages),
  };
  return <LessonMark done={done} text={messages[locale].contents} compact={compact} />;
}

function stagesDone(labs: readonly MarkedLab[], done: readonly string[]): LessonDone["stages"] {
  const finished = labs.flatMap(({ id, stages }) =>
    stages.map((stage) => hasFinishedStage(done, id, stage)),
  );
  return { done: finished.filter(Boolean).length, all: finished.length };
}
