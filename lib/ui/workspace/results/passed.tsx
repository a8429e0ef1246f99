"use client";
import { Boxes, Bug, Check, CloudUpload, Columns2 } from "lucide";
import { useLocale, useTranslations } from "next-intl";
import { useId } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as scoreWords from "@/lib/i18n/messages/score";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { useWorkspace } from "../context";
import { ExperimentButton, useCanExperiment } from "../experiment/invitation";
import styles from "./passed.module.css";

/** The heading of a pass, and the label of the button that shows it again. */
export function usePassWords(): { readonly title: string; readonly open: string } {
  const t = useTranslations("workspace.passed");
  const { passed } = breakIt[useLocale() === "zh" ? "zh" : "en"];
  return useWorkspace().lab.isBreakIt ? passed : { title: t("title"), open: t("open") };
}

/** After a pass: what the student has built, and the next steps. */
export function Passed({ onServer }: { readonly onServer: boolean }) {
  const t = useTranslations("workspace");
  const words = usePassWords();
  const title = useId();
  const { lab, stages } = useWorkspace();
  const isRecorded =
    stages.grade?.verdict.isWholeLab && stages.grade.passing.length === lab.groups.length;
  return (
    <section className={styles.card} aria-labelledby={title}>
      <div className={styles.head}>
        <h3 id={title} className={styles.title}>
          <span className={styles.seal}>
            <Icon of={Check} size={20} />
          </span>
          {words.title}
        </h3>
        {!onServer && <p className={styles.help}>{t("results.allPassed")}</p>}
      </div>
      <AfterPass offersSubmit={!onServer && !isStaticSite() && !isRecorded && !stages.toSubmit} />
    </section>
  );
}

/** The offers for a passed lab. The results show them after a pass, and a dialog at any later time. */
export function AfterPass({ offersSubmit = false }: { readonly offersSubmit?: boolean }) {
  const t = useTranslations("workspace.passed");
  const {
    lab,
    say,
    stages,
    next: onward,
    afterChallenge,
    inCluster,
    showDialog,
    goToStage,
  } = useWorkspace();
  // Until the work is handed in, submitting it is the main action.
  const next = stages.toSubmit ? undefined : onward;
  const locale = useLocale() === "zh" ? "zh" : "en";
  const { invitation } = scoreWords[locale];
  const { openProblem, breakItHref } = lab;
  const submitOffer = offersSubmit && <SubmitOffer />;
  if (lab.isBreakIt)
    return (
      <div className={styles.ways}>
        <p className={styles.built}>{lab.built && inlineMarkup(say(lab.built))}</p>
        {submitOffer}
        {!stages.toSubmit && afterChallenge}
      </div>
    );
  return (
    <div className={styles.ways}>
      {lab.built && <p className={styles.built}>{inlineMarkup(say(lab.built))}</p>}
      {next && (
        <div className={styles.next}>
          <NextButtons next={next} />
        </div>
      )}
      {submitOffer}
      <ExperimentOffer />
      <div className={styles.way}>
        <Button
          size="small"
          kind={next || stages.toSubmit ? "secondary" : "primary"}
          onClick={() => showDialog("solution")}
        >
          <Icon of={Columns2} /> {t("compare.open")}
        </Button>
        <p>{t("compare.lead")}</p>
      </div>
      {inCluster && (
        <div className={styles.way} data-wide="">
          <LinkButton size="small" href={inCluster.href} title={t("cluster.help")}>
            <Icon of={Boxes} /> {t(inCluster.runsOwnCode ? "cluster.runOwn" : "cluster.runIdea")}
          </LinkButton>
          <p>{inlineMarkup(inCluster.role)}</p>
        </div>
      )}
      {openProblem && (
        <div className={styles.way}>
          <Button
            size="small"
            onClick={() => {
              showDialog(undefined);
              goToStage(openProblem.id);
            }}
          >
            {say(openProblem.title)}
          </Button>
          <p>{invitation}</p>
        </div>
      )}
      {breakItHref && breakItHref !== next?.href && (
        <div className={styles.way}>
          <LinkButton size="small" href={breakItHref}>
            <Icon of={Bug} /> {breakIt[locale].name}
          </LinkButton>
          <p>{breakIt[locale].invitation}</p>
        </div>
      )}
    </div>
  );
}

function ExperimentOffer() {
  const t = useTranslations("workspace.experiment");
  if (!useCanExperiment()) return null;
  return (
    <div className={styles.way}>
      <ExperimentButton />
      <p>{t("invitation")}</p>
    </div>
  );
}

function SubmitOffer() {
  const t = useTranslations("workspace.passed.submit");
  const { submit, submission } = useWorkspace();
  const isSending = submission.state.phase === "sending";
  return (
    <div className={styles.way}>
      <Button size="small" busy={isSending} onClick={submit}>
        {!isSending && <Icon of={CloudUpload} />} {t("open")}
      </Button>
      <p>{t("lead")}</p>
    </div>
  );
}
