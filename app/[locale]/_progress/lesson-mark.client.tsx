"use client";

import type { StageReference } from "@/lib/contract/split-stages";
import { computeLabStatus } from "@/lib/contract/stage-status";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/course";
import { useReader } from "@/lib/progress/client/use-reader";
import { LessonMark } from "@/lib/ui/course/lesson-mark";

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

/** Marks the reader's progress in a lesson and its labs. */
export function LiveLessonMark({ lesson, ...rest }: Props) {
  const read = useReader().lessons.includes(lesson);
  return <Marks read={read} {...rest} />;
}

/** Marks the reader's progress in a lab. */
export function LabMark({ locale, lab }: { locale: Locale; lab: MarkedLab }) {
  return <Marks locale={locale} labs={[lab]} read={false} />;
}

function Marks({ locale, read, labs, compact = false }: Omit<Props, "lesson"> & { read: boolean }) {
  const { evidence } = useReader();
  const statuses = labs.map((lab) => computeLabStatus(lab, evidence));
  const done = {
    read,
    passed: statuses.some(({ pass }) => pass === "passed"),
    verified: statuses.some(({ pass }) => pass === "verified"),
    stages: {
      done: statuses.flatMap((status) => status.done).length,
      all: labs.flatMap(({ stages }) => stages).length,
    },
  };
  return <LessonMark done={done} text={messages[locale].contents} compact={compact} />;
}
