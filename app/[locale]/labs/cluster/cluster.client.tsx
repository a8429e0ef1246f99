"use client";
import { useState } from "react";
import { ClusterConsole } from "@/labs/capstone/view/console/console";
import { capstone } from "@/labs/capstone/view/console/words";
import type { LinkedMission } from "@/labs/capstone/view/mission-data";
import { copyText } from "@/lib/browser/copy-text";
import type { Locale } from "@/lib/i18n/locales";
import { useReader } from "@/lib/progress/client/use-reader";
import { createServices, type ClusterUrls } from "./services.client";
import { createSourceServices, type SourceSetup } from "./source.client";

export function OwnCluster({
  locale,
  urls,
  missions,
  source: setup,
}: {
  readonly locale: Locale;
  readonly urls: ClusterUrls;
  readonly source: SourceSetup;
  readonly missions: readonly LinkedMission[];
}) {
  const [services] = useState(() => createServices(urls));
  const [source] = useState(() => createSourceServices(urls, setup, locale));
  const prefix = `${capstone.lab}/`;
  const { stages, verified } = useReader();
  const done = stages
    .filter((stage) => stage.startsWith(prefix))
    .map((stage) => stage.slice(prefix.length));
  return (
    <ClusterConsole
      locale={locale}
      services={services}
      missions={missions}
      source={source}
      done={done}
      verified={verified}
      copy={copyText}
    />
  );
}
