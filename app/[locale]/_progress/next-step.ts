import type { Reader } from "@/lib/progress/client/reader";

/** A lesson with its labs, as far as the next step depends on it. */
export interface StepLesson {
  readonly id: string;
  readonly labs: readonly StepLab[];
}
export interface StepLab {
  readonly id: string;
  readonly stages: readonly { readonly id: string }[];
}

export type Done = Pick<Reader, "lessons" | "passed" | "verified" | "stages" | "lab">;

/** What to open next. `isStart`: the reader has not begun. */
export type Step = { readonly isStart: boolean } & (
  | { readonly kind: "lesson"; readonly lesson: string }
  | {
      readonly kind: "stage";
      readonly lesson: string;
      readonly lab: string;
      readonly stage: string;
    }
);

/**
 * The next step of a reader: the lab that is under way; else, from the furthest lesson that was touched on, the first thing that is not done. What was left
 * out before it comes last. Undefined when all is done.
 */
export function nextStep(course: readonly StepLesson[], reader: Done): Step | undefined {
  const passed = (lab: StepLab) =>
    reader.passed.includes(lab.id) || reader.verified.includes(lab.id);
  const isDone = (lab: StepLab, stage: string) => reader.stages.includes(`${lab.id}/${stage}`);
  const hasBegun = (lab: StepLab) => passed(lab) || lab.stages.some(({ id }) => isDone(lab, id));
  const furthest = course.findLastIndex(
    ({ id, labs }) => reader.lessons.includes(id) || labs.some(hasBegun),
  );
  const isStart = furthest < 0 && !reader.lab;

  /** The first open stage of each of a lesson's labs. */
  const stagesIn = (lesson: StepLesson): Step[] =>
    lesson.labs.flatMap((lab) => {
      const stage = passed(lab) ? undefined : lab.stages.find(({ id }) => !isDone(lab, id));
      return stage
        ? [{ isStart, kind: "stage", lesson: lesson.id, lab: lab.id, stage: stage.id }]
        : [];
    });
  const openIn = (lesson: StepLesson): Step[] => {
    const stages = stagesIn(lesson);
    if (reader.lessons.includes(lesson.id)) return stages;
    const reading: Step = { isStart, kind: "lesson", lesson: lesson.id };
    if (isStart) return [reading];
    // The first lab begins at the top of its lesson, so the lesson's text is still to be read after it.
    if (lesson === course[0]) return [...stages, reading];
    // Who is at work in the lab knows what the lesson says.
    return lesson.labs.some(hasBegun) ? stages : [reading, ...stages];
  };

  const from = Math.max(furthest, 0);
  return (
    course.flatMap(stagesIn).find((step) => step.kind === "stage" && step.lab === reader.lab) ??
    [...course.slice(from), ...course.slice(0, from)].flatMap(openIn)[0]
  );
}
