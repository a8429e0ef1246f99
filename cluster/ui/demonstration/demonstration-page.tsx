"use client";
import { useEffect, useState, useSyncExternalStore, type ReactNode } from "react";
import type { SourceFiles } from "@/lib/contract/report";
import type { StepLink } from "@/lib/contract/track";
import { Button } from "@/lib/ui/primitives/button";
import { ClusterConsole, type ClusterPageProps } from "../console/console";
import type { Showcase } from "../showcase/showcase";
import { listOwnFiles } from "../store/partial-solution-files";
import { defaultCluster } from "../store/state";
import { ConsoleStore } from "../store/store";
import { useRuns } from "../timeline/use-runs";
import { DemonstrationView } from "./demonstration-view";
import { useIsEdited } from "./use-is-edited";
import { demonstrationWords } from "./words";

interface Props extends ClusterPageProps {
  readonly lab: string;
  readonly showcase: Showcase;
  /** Set if the demonstration ends the reader's track. */
  readonly next?: StepLink | undefined;
  readonly loadDraft: (lab: string) => Promise<SourceFiles | undefined>;
}

/** Plays a lab's demonstration in a cluster of its own. Each run loads the student's code again. */
export function DemonstrationPage(props: Props): ReactNode {
  const [run, setRun] = useState(0);
  const [chosenFile, setChosenFile] = useState<string>();
  const onRepeat = (): void => setRun(run + 1);
  function onChoose(file: string): void {
    setChosenFile(file);
    onRepeat();
  }
  return (
    <DemonstrationRun
      key={run}
      {...props}
      chosenFile={chosenFile}
      onChoose={onChoose}
      onRepeat={onRepeat}
      isRepeated={run > 0}
    />
  );
}

interface RunProps extends Props {
  readonly isRepeated: boolean;
  /** Without it, the demonstration is that of the student's latest finished file. */
  readonly chosenFile: string | undefined;
  readonly onChoose: (file: string) => void;
  readonly onRepeat: () => void;
}

function DemonstrationRun(props: RunProps): ReactNode {
  const { lab, showcase, next, loadDraft, isRepeated, chosenFile, onChoose, onRepeat, ...page } =
    props;
  const { locale, services } = page;
  const words = demonstrationWords[locale];
  const [store] = useState(
    () => new ConsoleStore({ ...services, hasTimeline: true, repeatsOutput: true }, locale),
  );
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const panel = useRuns({ store, state, locale }, services);
  const [chosenView, chooseView] = useState<"cluster" | "demonstration">();
  const files = state.parts?.files[lab];
  const isEdited = useIsEdited(lab, files, loadDraft);

  const { demonstrations } = showcase;
  const latestFinished = demonstrations.findLast(({ file = "" }) =>
    listOwnFiles(files).includes(file),
  );
  const chosen = demonstrations.find(({ file }) => file === chosenFile);
  const demonstration = chosen ?? latestFinished ?? demonstrations[0];
  const hasParts = state.parts !== undefined;
  useEffect(() => store.start(defaultCluster), [store]);
  useEffect(() => {
    const { file, commands, nodes = defaultCluster.nodes } = demonstration;
    if (hasParts) store.boot({ ...defaultCluster, nodes, observed: { lab, file } }, commands);
  }, [store, hasParts, lab, demonstration]);

  if (chosenView !== "cluster") {
    return (
      <DemonstrationView
        store={store}
        state={state}
        locale={locale}
        lab={lab}
        showcase={showcase}
        demonstration={demonstration}
        isEdited={isEdited}
        onChoose={onChoose}
        onRepeat={onRepeat}
        next={next}
        takesFocus={isRepeated || chosenView !== undefined}
        onShowAll={() => chooseView("cluster")}
      />
    );
  }
  // The whole cluster's controls can replace the demonstration with another run.
  const isStillRunning = state.isReplay && state.bootConfig.observed !== undefined;
  const action = (
    <Button size="small" onClick={isStillRunning ? () => chooseView("demonstration") : onRepeat}>
      {isStillRunning ? words.showDemonstration : words.again}
    </Button>
  );
  return (
    <ClusterConsole
      {...page}
      panel={panel}
      firstSelected={lab}
      offer={{ text: words.notSaved, action }}
    />
  );
}
