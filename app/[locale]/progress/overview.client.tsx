"use client";

import { Power } from "lucide";
import type { ReactNode } from "react";
import { computeLabStatus } from "@/lib/contract/stage-status";
import type { CourseHas } from "@/lib/i18n/course-has";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/progress";
import { showsMachine } from "@/lib/ui/course-map/course-map";
import { Icon } from "@/lib/ui/primitives/icon";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import {
  countDone,
  courseIds,
  labsIn,
  type LearnerProgress,
  type ProgressModule,
} from "@/lib/ui/progress/done";
import { Overview } from "@/lib/ui/progress/overview";
import { ProgressMap } from "@/lib/ui/progress/progress-map";
import progress from "@/lib/ui/progress/progress.module.css";
import { Rewards, Tally } from "@/lib/ui/progress/tally";
import { Continue } from "../_progress/continue.client";
import { nextStep, type StudyPlan } from "../_progress/next-step";
import { useLearner } from "../_progress/use-learner";
import { ExceptOnTracks } from "../_tracks/on-tracks";
import { HomeAgenda } from "../classes/_parts/home-agenda.client";
import { DailyReviewOffer } from "../review/offer.client";
import styles from "./overview.module.css";
import { useDone } from "./use-done";

interface Props {
  locale: Locale;
  has: CourseHas;
  modules: readonly ProgressModule[];
  /** What the account knows; null for a guest. */
  account: LearnerProgress | null;
  /** The labs whose code can run in the cluster. */
  clusterParts: readonly string[];
  plan: StudyPlan;
  /** A line beside the map's legend. */
  note: ReactNode;
}

/** The next steps, the totals, the map, and the table in a fold. */
export function LiveOverview({ locale, has, modules, account, clusterParts, plan, note }: Props) {
  const text = messages[locale];
  const { done, isMemoryOnly } = useDone(modules, account);
  const isHydrated = useHydrated();
  const learner = useLearner();
  const counts = countDone(courseIds(modules), done);
  const isEmpty = done.read.length === 0 && Object.keys(done.evidence).length === 0;
  const hasPart = labsIn(modules).some(
    (lab) => clusterParts.includes(lab.id) && computeLabStatus(lab, done.evidence).pass,
  );
  const subject = showsMachine(modules) ? "cluster" : "course";
  const begun = has.labs ? text.begun : text.begunWithoutLabs;

  return (
    <>
      {isMemoryOnly && (
        <Notice tone="warn" role="status">
          {text.memoryOnly}
        </Notice>
      )}
      <div className={styles.head} data-pending={!isHydrated}>
        <div>
          <h1>{text.heading[subject]}</h1>
          <p className={styles.lead}>{isEmpty ? text.invitation[subject] : begun}</p>
          <div className={styles.actions}>
            {/* A track's own button is above. */}
            <ExceptOnTracks ids={Object.keys(plan.tracks)}>
              <Continue plan={plan} />
            </ExceptOnTracks>
            {hasPart && (
              <LinkButton href={`/${locale}/labs/cluster`}>
                <Icon of={Power} /> {text.boot}
              </LinkButton>
            )}
          </div>
        </div>
        <div className={styles.totals}>
          {isEmpty ? (
            <Rewards counts={counts} text={text.rewards} />
          ) : (
            <Tally counts={counts} text={text.tally} />
          )}
        </div>
        <div className={styles.dailyReview}>
          <DailyReviewOffer locale={locale} />
        </div>
      </div>
      <div className={styles.agenda}>
        <HomeAgenda locale={locale} />
      </div>
      <ProgressMap
        locale={locale}
        has={has}
        modules={modules}
        done={done}
        note={note}
        start={isEmpty && isHydrated ? nextStep(plan, learner)?.lesson?.id : undefined}
      />
      <details className={progress.details}>
        <summary>
          <h2>{text.lessons}</h2>
        </summary>
        <Overview locale={locale} has={has} modules={modules} done={done} />
      </details>
    </>
  );
}
