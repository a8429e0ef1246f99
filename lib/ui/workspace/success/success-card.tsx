"use client";
import { Check } from "lucide";
import { type ReactNode, useId, useLayoutEffect } from "react";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import { GradeDetails } from "../results/grade-notice";
import { useWords } from "../words";
import { CardActions } from "./card-actions";
import { DemonstrationNote, LabOffers } from "./offers";
import { isGoodNews, type Success } from "./success";
import styles from "./success.module.css";
import { UpNext } from "./up-next";
import { useCardContents } from "./use-card-contents";
import { useSubmitAdvice } from "./use-submit-advice";

interface Props {
  readonly success: Success;
  /** The tests that have not run. */
  readonly hiddenNote?: ReactNode;
}

/** The one card after a pass: what is done, and what comes next. */
export function SuccessCard({ success, hiddenNote }: Props): ReactNode {
  const t = useWords().results;
  const { setHasCard } = useWorkspace();
  const { title } = useCardContents(success);
  const titleId = useId();
  useLayoutEffect(() => {
    setHasCard(true);
    return () => setHasCard(false);
  }, [setHasCard]);

  return (
    <section className={styles.card} aria-labelledby={titleId} data-success={success.kind}>
      <div className={styles.head}>
        <h3 id={titleId} className={styles.title}>
          <span className={styles.seal}>
            <Icon of={Check} size={16} />
          </span>
          {title}
        </h3>
        {success.kind === "lab" && !success.onServer && (
          <p className={styles.quiet}>{t.allPassed}</p>
        )}
      </div>
      <CardBody success={success} hiddenNote={hiddenNote} />
    </section>
  );
}

/** The card without its title. A dialog shows it again for a lab that was passed earlier. */
export function CardBody({ success, hiddenNote }: Props): ReactNode {
  const t = useWords().stage;
  const { lab, say, stages, submission } = useWorkspace();
  const contents = useCardContents(success);
  const { built, note, next, upNext } = contents;
  const advice = useSubmitAdvice();
  const { state } = submission;
  // While a newer submission has no grade, its own notice says so.
  const isNewest = state.phase === "stored" && state.submission === stages.grade?.submission;
  const grade = isNewest ? stages.grade : undefined;
  const builtText = built && <p>{inlineMarkup(say(built))}</p>;
  // A bug's debrief is the point of its card. Elsewhere, no long text may push the action out of view.
  const leadsWithText = lab.isBreakIt === true;
  // The first stage says that submitting can wait, and the following ones do not repeat it.
  const isMidLab = success.kind === "stage" && !next && success.id !== lab.groups[0]?.id;
  return (
    <div className={styles.body}>
      {leadsWithText && builtText}
      {note && <p>{note}</p>}
      {upNext && <UpNext {...upNext} />}
      <CardActions {...contents} />
      {hiddenNote}
      {!leadsWithText && builtText}
      {grade && isGoodNews(grade) && (
        <p className={styles.quiet}>
          <GradeDetails grade={grade} hasTitle={success.kind !== "grade"} />
        </p>
      )}
      {advice === "optional" && !isMidLab && <p className={styles.quiet}>{t.saved}</p>}
      {success.kind === "stage" && <DemonstrationNote />}
      {success.kind === "lab" && !lab.isBreakIt && <LabOffers />}
    </div>
  );
}
