"use client";
import { ArrowRight, Boxes } from "lucide";
import { useTranslations } from "next-intl";
import { Children, type ReactNode } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { stageName } from "@/lib/contract/stages";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Icon } from "../../primitives/icon";
import { useWorkspace } from "../context";
import { SeeItRunNote } from "../see-it-run";
import { useLayout } from "../use-layout";
import styles from "./results.module.css";

const unbroken = (text: ReactNode) => <span className={styles.unbroken}>{text}</span>;

/** A stage's title, with no line break inside "Stage 3:" or inside a Chinese word. */
function titled(chunks: ReactNode): ReactNode {
  const title = Children.toArray(chunks)
    .filter((chunk) => typeof chunk === "string")
    .join("");
  const name = stageName(title);
  if (name === title) return title;
  return (
    <>
      {unbroken(title.slice(0, name.length + 1))}
      <span className={styles.wholeWords}>{title.slice(name.length + 1)}</span>
    </>
  );
}

interface Props {
  readonly id: string;
  readonly next: string;
}

/** A run has just finished a stage: a good place to stop, and the way on. */
export function StageFinished({ id, next }: Props) {
  const t = useTranslations("workspace.stage");
  const {
    lab,
    say,
    run,
    services,
    recordedPass,
    goToStage,
    collapse,
    next: onward,
  } = useWorkspace();
  const layout = useLayout();
  const title = (stage: string) => {
    const found = lab.groups.find((group) => group.id === stage);
    return found ? say(found.title) : stage;
  };
  const reached = lab.milestone?.stage === id ? lab.milestone : undefined;
  function goOn(): void {
    run.moveOn();
    // The new task gets the whole height until the next run.
    if (layout === "stacked") collapse("results");
    goToStage(next);
  }
  return (
    <Notice
      tone="ok"
      title={
        reached
          ? t("reached", { title: say(reached.title) })
          : t("done", { stage: stageName(title(id)) })
      }
    >
      {reached && <p className={styles.next}>{say(reached.built)}</p>}
      <p className={styles.next}>
        {t.rich(reached || onward ? "stopOrGoOn" : "next", {
          title: title(next),
          minutes: lab.stages[next] ?? 0,
          whole: unbroken,
          stage: titled,
        })}
      </p>
      {id === lab.groups[0]?.id && !isStaticSite() && <p className={styles.next}>{t("saved")}</p>}
      <div className={styles.ways}>
        {onward && (
          <LinkButton size="small" kind="primary" data-next-step="" href={onward.href}>
            {onward.label} <Icon of={ArrowRight} />
          </LinkButton>
        )}
        <Button size="small" kind={onward ? "secondary" : "primary"} onClick={goOn}>
          {t("goOn", { stage: stageName(title(next)) })} {!onward && <Icon of={ArrowRight} />}
        </Button>
      </div>
      {services.findOffer && !recordedPass && (
        <p className={styles.demonstration} aria-live="polite">
          <Icon of={Boxes} size={16} />
          <span>
            <SeeItRunNote />
          </span>
        </p>
      )}
    </Notice>
  );
}
