"use client";
import { Boxes } from "lucide";
import { useTranslations } from "next-intl";
import { Children, type ReactNode } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { stageName } from "@/lib/contract/stages";
import type { NextAction } from "@/lib/contract/track";
import { Notice } from "@/lib/ui/primitives/notice";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { inlineMarkup } from "../../mdx/inline-markup";
import { Icon } from "../../primitives/icon";
import { isAsked } from "../asked-stages";
import { useWorkspace } from "../context";
import { ExperimentButton } from "../experiment/invitation";
import { SeeItRunNote } from "../see-it-run";
import { ContinueButton } from "./continue-button";
import styles from "./results.module.css";
import { SubmitNotice } from "./submit-stages";

const keepOnOneLine = (text: ReactNode) => <span className={styles.unbroken}>{text}</span>;

/** A stage's title, with no line break inside "Stage 3:" or inside a Chinese word. */
function renderStageTitle(chunks: ReactNode): ReactNode {
  const title = Children.toArray(chunks)
    .filter((chunk) => typeof chunk === "string")
    .join("");
  const name = stageName(title);
  if (name === title) return title;
  return (
    <>
      {keepOnOneLine(title.slice(0, name.length + 1))}
      <span className={styles.wholeWords}>{title.slice(name.length + 1)}</span>
    </>
  );
}

interface Props {
  readonly id: string;
  readonly next: string;
}

/** Shown when a run has just finished a stage. It offers the next stage or step. */
export function StageFinished({ id, next }: Props) {
  const t = useTranslations("workspace.stage");
  const { lab, say, stages, trackStep, next: nextAction } = useWorkspace();
  const title = (stage: string) => {
    const found = lab.groups.find((group) => group.id === stage);
    return found ? say(found.title) : stage;
  };
  const ids = lab.groups.map((group) => group.id);
  const isEarlier = ids.indexOf(next) < ids.indexOf(id);
  const reachedMilestone = lab.milestone?.stage === id ? lab.milestone : undefined;
  const built = reachedMilestone && (
    <p className={styles.next}>{inlineMarkup(say(reachedMilestone.built))}</p>
  );
  const renderButtons = (action: NextAction | undefined) => (
    <div className={styles.ways}>
      {action && <NextButtons size="small" next={action} />}
      {(reachedMilestone || trackStep?.isDone) && <ExperimentButton />}
      <ContinueButton stage={next} isMain={!action} isEarlier={isEarlier} />
    </div>
  );
  if (stages.toSubmit)
    return (
      <SubmitNotice>
        <ContinueButton stage={next} isMain={false} isEarlier={isEarlier} />
      </SubmitNotice>
    );
  if (nextAction && trackStep?.isDone && isAsked(lab, id)) {
    // The next step comes first, so that no long text can push it out of view.
    const { finished, ...action } = nextAction;
    return (
      <Notice tone="ok" title={finished ?? t("stepDone", { number: trackStep.number })}>
        <div className={styles.leading}>{renderButtons(action)}</div>
        {built}
        <SavedNote />
        <Demonstration />
      </Notice>
    );
  }
  // A milestone is no place to stop if the student's track or class goes further.
  const mayStop = nextAction || (reachedMilestone && !trackStep && !stages.goal.assignment);
  return (
    <Notice
      tone="ok"
      title={
        reachedMilestone
          ? t("reached", { title: say(reachedMilestone.title) })
          : t("done", { stage: stageName(title(id)) })
      }
    >
      {built}
      <p className={styles.next}>
        {t.rich(mayStop ? "stopOrGoOn" : "next", {
          title: title(next),
          minutes: lab.stages[next] ?? 0,
          whole: keepOnOneLine,
          stage: renderStageTitle,
        })}
      </p>
      {id === lab.groups[0]?.id && <SavedNote />}
      {renderButtons(nextAction)}
      <Demonstration />
    </Notice>
  );
}

function Demonstration(): ReactNode {
  const { services, stages } = useWorkspace();
  if (!services.findOffer || stages.status.pass) return null;
  return (
    <p className={styles.demonstration} aria-live="polite">
      <Icon of={Boxes} size={16} />
      <span>
        <SeeItRunNote />
      </span>
    </p>
  );
}

/** Says that the student need not submit. If a class has assigned the lab, its own bar says what counts. */
function SavedNote(): ReactNode {
  const t = useTranslations("workspace.stage");
  const { assignments } = useWorkspace();
  if (isStaticSite() || assignments) return null;
  return <p className={styles.next}>{t("saved")}</p>;
}
