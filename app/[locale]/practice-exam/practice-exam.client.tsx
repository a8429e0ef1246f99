"use client";

import { useState } from "react";
import { ExamPage } from "@/cluster/ui/exam/exam-page";
import type { Pool } from "@/cluster/ui/exam/practice/draw";
import { PracticeServer } from "@/cluster/ui/exam/practice/practice-server";
import { StoredPractice } from "@/cluster/ui/exam/practice/record";
import { judgeIn } from "@/cluster/ui/exam/practice/scoring";
import { examWords } from "@/cluster/ui/exam/words";
import { fetchMissionPart, missionUrls } from "@/cluster/ui/common/mission-data";
import { siteUrl } from "@/lib/browser/site-url";
import type { ExamResults } from "@/lib/contract/exam";
import { isMissionDone, missionPath } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import * as challenges from "@/lib/i18n/messages/challenges";
import * as missionMessages from "@/lib/i18n/messages/missions";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { currentReader } from "@/lib/progress/client/reader";
import { useReader } from "@/lib/progress/client/use-reader";
import { loadGenerator } from "@/lib/ui/question-generators/load-generator";
import { Link } from "@/lib/ui/primitives/link";
import { createServices } from "../labs/cluster/services.client";
import type { ClusterSetup } from "../labs/cluster/setup.server";
import { createSourceServices } from "../labs/cluster/source.client";
import { WhyLinks } from "../labs/cluster/why-links.client";
import { missionAfter, type Suggestion } from "./next-mission";

interface Props {
  readonly locale: Locale;
  readonly pool: Pool;
  readonly setup: ClusterSetup;
  /** The missions that may be suggested after the exam. */
  readonly suggestions: readonly Suggestion[];
}

export function PracticeExam({ locale, pool, setup, suggestions }: Props) {
  const { title } = examWords[locale].practice;
  const [stableProps] = useState(() => {
    const services = createServices(setup.urls);
    const server = new PracticeServer({
      title,
      pool,
      stored: new StoredPractice(pageItems),
      lessonsRead: () => currentReader().lessons,
      loadMission: (id) => fetchMissionPart(missionUrls(id, locale, siteUrl), "mission"),
      generate: async ({ script }, seed) => (await loadGenerator(script)).generate(seed),
      judge: judgeIn(() => services.openSandbox()),
      now: () => Date.now(),
    });
    return { services, server, source: createSourceServices(setup.urls, setup.source, locale) };
  });
  const back = { href: `/${locale}/missions`, label: missionMessages[locale].all };
  const reader = useReader();
  function afterResults(results: ExamResults) {
    const isNew = (id: string) =>
      !isMissionDone(id, reader) && !results.tasks.some(({ source }) => source === id);
    const next = missionAfter(
      results,
      suggestions.filter(({ id }) => isNew(id)),
    );
    return (
      next && (
        <p>
          {challenges[locale].exam.next[next.difficulty]}
          <Link href={missionPath(locale, next.id)}>{next.title}</Link>
        </p>
      )
    );
  }
  return (
    <WhyLinks urls={setup.urls} locale={locale}>
      <ExamPage
        {...stableProps}
        locale={locale}
        title={title}
        back={back}
        afterResults={afterResults}
        isPractice
      />
    </WhyLinks>
  );
}
