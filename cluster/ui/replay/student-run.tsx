import { History } from "lucide";
import { useState, type ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import type { ClusterServices, Compiled } from "../store/services";
import { linkMission } from "../common/mission-data";
import type { SourceServices } from "../source/services";
import { ReplayedRun } from "./replayed-run";
import styles from "../timeline/timeline.module.css";
import { timelineWords } from "../timeline/words";

interface Props {
  readonly locale: Locale;
  readonly mission: Mission;
  readonly recording: Recording;
  readonly compiled: Compiled;
  readonly openSandbox: ClusterServices["openSandbox"];
  readonly source: SourceServices;
}

/** A button for an instructor, which opens a student's attempt in a cluster with a timeline. */
export function StudentRun({
  locale,
  mission,
  recording,
  compiled,
  openSandbox,
  source,
}: Props): ReactNode {
  const { inspect: words, compare } = timelineWords[locale];
  const [given] = useState(() => ({
    run: {
      ...compiled,
      recording,
      bootConfig: { seed: recording.seed, nodes: mission.cluster.nodes, mission },
    },
    mission: linkMission(mission, locale, siteUrl),
  }));
  return (
    <Dialog
      full
      title={words.title}
      description={words.note}
      closeLabel={compare.close}
      trigger={
        <Button size="small">
          <Icon of={History} size={14} /> {words.open}
        </Button>
      }
    >
      <div className={styles.inDialog}>
        <ReplayedRun
          {...given}
          locale={locale}
          openSandbox={openSandbox}
          source={source}
          title={mission.title[locale]}
        />
      </div>
    </Dialog>
  );
}
