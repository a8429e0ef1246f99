import { useMemo, useState, useSyncExternalStore, type ReactNode } from "react";
import { restoreHeldRun } from "@/lib/ui/shell/held-run";
import { runFragment } from "@/lib/ui/shell/run-fragment";
import type { Locale } from "@/lib/i18n/locales";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { Notice } from "@/lib/ui/primitives/notice";
import { decodeLink, replaysAsShared, type SharedRun } from "@/cluster/session/timeline/link";
import styles from "../attempts/attempts.module.css";
import { commandsOf } from "../store/recordings";
import { attemptWords } from "../attempts/words";
import shared from "../common/console.module.css";
import type { ClusterServices } from "../store/services";
import { consoleWords } from "../common/words";
import { DisclosureGate } from "../store/gate";
import { fetchMissionPart, type LinkedMission } from "../common/mission-data";
import type { SourceServices } from "../source/services";
import { ReplayedRun, type ForeignRun } from "./replayed-run";
import { mostUnaskedNodes } from "../timeline/runs";
import { timelineWords } from "../timeline/words";

function onHashChange(listener: () => void): () => void {
  restoreHeldRun();
  listener();
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}

/** The URL's fragment, if it holds a run. */
export const useRunFragment = (): string | undefined =>
  useSyncExternalStore(
    onHashChange,
    () => runFragment() || undefined,
    () => undefined,
  );

interface Props {
  readonly locale: Locale;
  readonly fragment: string;
  /** It gets nothing with which it could change the visitor's work or progress. */
  readonly services: Pick<ClusterServices, "openSandbox" | "isVerified">;
  /** The mission of this page. */
  readonly mission?: LinkedMission;
  readonly source?: SourceServices;
  readonly labs: readonly string[];
}

interface Refusal {
  readonly title: string;
  readonly reason: string | undefined;
}

const foreignRun = ({ recording, nodes, moment }: SharedRun): ForeignRun => ({
  own: {},
  files: {},
  recording,
  moment,
  bootConfig: { seed: recording.seed, nodes },
});

/** The page for a link to a run. Key it by the fragment. */
export function SharedRunPage({
  locale,
  fragment,
  services,
  mission,
  source,
  labs,
}: Props): ReactNode {
  const words = timelineWords[locale].shared;
  const link = useMemo(() => decodeLink(fragment), [fragment]);
  const run = "run" in link && link.run.mission === mission?.id ? link.run : undefined;
  const [opened, setOpened] = useState(() =>
    run && !mission && run.nodes <= mostUnaskedNodes ? foreignRun(run) : undefined,
  );
  const [refusal, setRefusal] = useState<Refusal>();
  const title = mission?.title[locale] ?? words.title;
  // A plain link loads the page again, without the fragment.
  const ownPage = location.pathname + (run && mission ? `?seed=${run.recording.seed}` : "");
  const leave = mission ? words.play : words.leave;

  /** Somebody's run of a mission gives its cause away, like the solution. */
  async function open(linked: LinkedMission | undefined, sharedRun: SharedRun): Promise<void> {
    if (!linked) return setOpened(foreignRun(sharedRun));
    let reason: string | undefined;
    const loadAnswer = () => fetchMissionPart(linked, "answer");
    const gate = new DisclosureGate({ loadAnswer }, locale, (access) => (reason = access.reason));
    const loaded = await fetchMissionPart(linked, "mission");
    gate.begin(loaded, false);
    gate.request(() => {
      const foreign = foreignRun(sharedRun);
      setOpened({
        ...foreign,
        bootConfig: { ...foreign.bootConfig, nodes: loaded.cluster.nodes, mission: loaded },
      });
    });
    await (services.isVerified(linked.id) ? gate.notePass() : gate.reveal());
    if (gate.disclosure !== "open") setRefusal({ title: words.withheld, reason });
  }

  if (run && opened) {
    return (
      <ReplayedRun
        locale={locale}
        title={title}
        mission={mission}
        source={source}
        labs={labs}
        run={opened}
        openSandbox={services.openSandbox}
        links={<a href={ownPage}>{leave}</a>}
        notice={(replayed) => (
          <>
            <p className={shared.note}>
              <strong>{words.title}</strong> · {words.note}
            </p>
            {replayed && !replaysAsShared(run, replayed) && (
              <Notice tone="warn" role="status">
                {run.hadOwnCode ? words.otherCode : words.otherVersion}
              </Notice>
            )}
          </>
        )}
      />
    );
  }

  return (
    <div className={styles.stopped}>
      <h1>{title}</h1>
      {run && (
        <div>
          {mission && (
            <p>
              <strong>{inlineMarkup(mission.summary[locale])}</strong>
            </p>
          )}
          <p>{mission ? words.aboutMission : words.aboutCluster}</p>
          <p>{words.aboutReplay}</p>
        </div>
      )}
      {!run ? (
        <Notice tone="fail" role="alert" title={words.unopened}>
          {words.problems["problem" in link ? link.problem : "elsewhere"]}
        </Notice>
      ) : refusal ? (
        <Notice tone="warn" role="alert" title={refusal.title}>
          {refusal.reason}
        </Notice>
      ) : (
        <Notice
          tone="info"
          title={[
            words.title,
            consoleWords[locale].missions.seed(run.recording.seed),
            attemptWords[locale].commands(commandsOf(run.recording).length),
          ].join(" · ")}
        >
          {mission ? words.spoiler : words.large(run.nodes)}
        </Notice>
      )}
      <div className={styles.row}>
        {run && (
          <Button
            kind="primary"
            onClick={() =>
              void open(mission, run).catch(({ message }: Error) =>
                setRefusal({ title: attemptWords[locale].stops["no-mission"], reason: message }),
              )
            }
          >
            {words.open}
          </Button>
        )}
        <a className={buttonClass({})} href={ownPage}>
          {leave}
        </a>
      </div>
    </div>
  );
}
