"use client";

import { useCallback, useEffect } from "react";
import { MissionConsole } from "@/cluster/ui/mission-page/mission-console";
import {
  fetchMissionPart,
  linkMission,
  missionUrls,
  Withheld,
} from "@/cluster/ui/common/mission-data";
import { siteUrl } from "@/lib/browser/site-url";
import { reviewAttempts } from "@/lib/contract/saved-attempt";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/daily-review";
import { attemptStorage } from "@/lib/progress/client/attempts";
import { readerProgress } from "@/lib/progress/client/reader";
import { openRecords } from "@/lib/progress/client/reader-records";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { createServices } from "../../labs/cluster/services.client";
import type { ClusterSetup } from "../../labs/cluster/setup.server";
import { createSourceServices } from "../../labs/cluster/source.client";
import { WhyLinks } from "../../labs/cluster/why-links.client";
import { openDailyReview } from "../open-daily-review.client";
import { dailyReviewPath } from "../urls";
import styles from "./mission.module.css";

interface Props {
  readonly locale: Locale;
  readonly setup: ClusterSetup;
  readonly labs: readonly string[];
}

/** The console's properties for today's mission; null if the review has none. */
async function prepare(locale: Locale, setup: ClusterSetup) {
  const words = messages[locale].mission;
  const review = await openDailyReview(await readerProgress(), locale, "new");
  const { left, missionSeed } = await review.today();
  const item = left.find(({ kind }) => kind === "mission");
  if (!item) return null;
  const mission = await fetchMissionPart(missionUrls(item.name, locale, siteUrl), "mission");
  const services = createServices(setup.urls);
  const attempts = reviewAttempts(mission.id);
  return {
    mission: linkMission(mission, locale, siteUrl),
    source: createSourceServices(setup.urls, setup.source, locale),
    storage: attemptStorage(attempts, openRecords),
    services: {
      ...services,
      missionPassed(id: string): void {
        services.missionPassed(id);
        void review.record(item, "right");
      },
    },
    unnamed: {
      attempts,
      seed: missionSeed,
      title: words.title,
      links: <Link href={dailyReviewPath(locale)}>{words.back}</Link>,
    },
    next: { step: { href: dailyReviewPath(locale), label: words.finish } },
  };
}

export function DailyReviewMission({ locale, setup, labs }: Props) {
  const words = messages[locale];
  const { value: prepared, failure } = useLoaded(
    useCallback(() => prepare(locale, setup), [locale, setup]),
  );
  useEffect(() => {
    if (prepared === null) location.replace(siteUrl(dailyReviewPath(locale)));
  }, [locale, prepared]);

  if (prepared) {
    return (
      <WhyLinks urls={setup.urls} locale={locale}>
        <MissionConsole {...prepared} locale={locale} labs={labs} />
      </WhyLinks>
    );
  }
  return (
    <div className={styles.waiting}>
      <h1>{words.mission.title}</h1>
      {failure?.error instanceof Withheld ? (
        <Notice tone="fail" role="alert" title={words.notLoaded}>
          {failure.error.message}
        </Notice>
      ) : failure ? (
        <PartFailure retry={failure.retry} />
      ) : (
        <p role="status">{words.loading}</p>
      )}
      <Link href={dailyReviewPath(locale)}>{words.mission.back}</Link>
    </div>
  );
}
