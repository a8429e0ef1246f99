import { fill } from "@/lib/i18n/fill";
import styles from "@/lib/ui/lesson/next-card.module.css";
import { Link } from "@/lib/ui/primitives/link";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { stepsAfterLesson } from "../../_progress/after-lesson";
import {
  withCompleted,
  chosenTrack,
  nextOnTrack,
  type Learner,
  type StudyPlan,
} from "../../_progress/next-step";
import { trackEnding } from "../../_progress/on-track";

export interface NextCardProps {
  readonly plan: StudyPlan;
  readonly lesson: string;
  /** The id of the next lesson in the contents. */
  readonly follower: string | undefined;
  readonly learner: Learner;
  /** It is called when the reader takes one of the steps. */
  readonly onContinue?: (() => void) | undefined;
}

/** The steps after a lesson, or the ending of the reader's track. */
export function NextCard(props: NextCardProps) {
  const { plan, lesson, learner } = props;
  const here = { kind: "lesson", id: lesson } as const;
  const ending = trackEnding(plan, withCompleted(learner, "lesson", lesson), here);
  if (!ending) return <StepCards {...props} />;

  const isLeftToMark = nextOnTrack(plan, learner) !== undefined;
  const title = chosenTrack(plan, learner)?.title ?? "";
  return (
    <div className={styles.ending}>
      {isLeftToMark && <p>{fill(plan.words.finishesTrack, { title })}</p>}
      <NextButtons next={isLeftToMark ? { label: ending.label, href: ending.href } : ending} />
    </div>
  );
}

/** One lesson and one exercise. The first of them is the main action. */
function StepCards({ plan, lesson, follower, learner, onContinue }: NextCardProps) {
  const { words } = plan;
  const steps = stepsAfterLesson(plan, learner, lesson, follower);

  return (
    <div className={styles.next}>
      {steps.map((step, index) => {
        const { key, kind, href, title, minutes = 0 } = step;
        const isMain = index === 0;
        const main = step.assignment ? words.assignedCard : words.card;
        const alternative = kind === "lesson" ? words.orRead : words.orPractice;

        return (
          <Link
            key={key}
            href={href}
            className={styles.card}
            onClick={onContinue}
            data-next-step={isMain ? "" : undefined}
          >
            <small>{fill(isMain ? main : alternative, { kind: words.kinds[kind], minutes })}</small>{" "}
            <span lang={kind === "lesson" ? step.lesson?.lang : undefined}>{title}</span>
          </Link>
        );
      })}
    </div>
  );
}
