import type { ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import styles from "@/lib/ui/lesson/next-card.module.css";
import { Link } from "@/lib/ui/primitives/link";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import {
  withCompleted,
  chosenTrack,
  nextOnTrack,
  nextStep,
  type Learner,
  type StudyPlan,
} from "../../_progress/next-step";
import { trackEnding } from "../../_progress/on-track";

export interface NextCardProps {
  readonly plan: StudyPlan;
  readonly lesson: string;
  readonly learner: Learner;
  /** The cards of the lesson's labs. That of the next step is left out. */
  readonly labs: readonly { readonly id: string; readonly card: ReactNode }[];
}

/** The step after a lesson, or the ending of the reader's track. */
export function NextCard(props: NextCardProps) {
  const { plan, lesson, learner, labs } = props;
  const here = { kind: "lesson", id: lesson } as const;
  const ending = trackEnding(plan, withCompleted(learner, "lesson", lesson), here);
  if (!ending) return <StepCard {...props} />;
  const isLeftToMark = nextOnTrack(plan, learner) !== undefined;
  const title = chosenTrack(plan, learner)?.title ?? "";
  return (
    <>
      <div className={styles.ending}>
        {isLeftToMark && <p>{fill(plan.words.finishesTrack, { title })}</p>}
        <NextButtons next={isLeftToMark ? { label: ending.label, href: ending.href } : ending} />
      </div>
      {labs.map(({ card }) => card)}
    </>
  );
}

/** If the next step is no lesson, the next lesson is offered too, for readers who cannot practice now. */
function StepCard({ plan, lesson, learner, labs }: NextCardProps) {
  const { words } = plan;
  const afterwards = withCompleted(learner, "lesson", lesson);
  const step = nextStep(plan, afterwards);
  const nextLab = step?.kind === "lab" && step.id;
  const labCards = labs.filter(({ id }) => id !== nextLab).map(({ card }) => card);
  if (!step) return labCards;
  const next = nextOnTrack(plan, afterwards) ? nextOnTrack : nextStep;
  const reading = step.kind !== "lesson" && next(plan, afterwards, "lesson");
  return (
    <>
      <div className={styles.next}>
        <Link href={step.href} className={styles.card} data-next-step="">
          <small>{fill(words.card, { kind: words.kinds[step.kind], minutes: step.minutes })}</small>{" "}
          <span lang={step.kind === "lesson" ? step.lesson.lang : undefined}>{step.title}</span>
        </Link>
        {reading && (
          <p>
            {words.keepReading}
            <Link href={reading.href} lang={reading.lesson.lang}>
              {reading.title}
            </Link>
          </p>
        )}
      </div>
      {labCards}
    </>
  );
}
