"use client";
import { ArrowRight } from "lucide";
import { useEffect, useState, useSyncExternalStore, type ReactNode } from "react";
import { registerSaver } from "@/lib/browser/savers";
import { isUnused, type ClusterStorage } from "@/lib/contract/saved-cluster";
import type { StepLink } from "@/lib/contract/track";
import { Icon } from "@/lib/ui/primitives/icon";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { compileParts } from "../attempts/compile-parts";
import { consoleWords } from "../common/words";
import { ClusterConsole, type ClusterPageProps } from "../console/console";
import type { SourceServices } from "../source/services";
import { ConsoleStore } from "../store/store";
import { useRuns } from "../timeline/use-runs";
import { ClusterConflict, EarlierClusters, UndoReset } from "./earlier-clusters";
import { ResumeNotices, ResumeQuestion } from "./notices";
import { SavedClusters } from "./saved-clusters";
import { useSavedCluster } from "./use-saved-cluster";

interface Props extends ClusterPageProps {
  readonly storage: ClusterStorage;
  readonly compiler: Pick<SourceServices, "compile">;
  /** A mission to try. */
  readonly suggestion: StepLink | undefined;
  /** False until the page knows that it stays here. */
  readonly mayStart: boolean;
}

/** A cluster to explore, which lasts until the student resets it. */
export function FreeCluster({
  storage,
  compiler,
  suggestion,
  mayStart,
  ...page
}: Props): ReactNode {
  const { locale, services } = page;
  const [repository] = useState(() => new SavedClusters(storage));
  const [store] = useState(
    () =>
      new ConsoleStore({ ...services, repository, hasTimeline: true, isFreeCluster: true }, locale),
  );
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const isUnsaved = useSyncExternalStore(
    repository.subscribe,
    repository.isUnsaved,
    repository.isUnsaved,
  );
  useEffect(() => registerSaver(repository), [repository]);
  const { obstacle, choose } = useSavedCluster(store, repository, compiler, mayStart);
  const panel = useRuns(
    { store, state, locale },
    { ...services, compile: (sources) => compileParts(sources, compiler) },
  );
  const history = { repository, choose, locale };
  if (obstacle) {
    return (
      <ResumeQuestion obstacle={obstacle} choose={choose} locale={locale}>
        <EarlierClusters {...history} />
      </ResumeQuestion>
    );
  }

  const offer = suggestion && {
    text: consoleWords[locale].missions.none,
    action: (
      <LinkButton size="small" href={suggestion.href}>
        {suggestion.label} <Icon of={ArrowRight} />
      </LinkButton>
    ),
  };
  const notice = (
    <>
      <ResumeNotices store={store} state={state} locale={locale} isUnsaved={isUnsaved} />
      <ClusterConflict {...history} />
    </>
  );
  const { recording, notes } = state;
  const buttons = !panel.state.isBranch && (
    <>
      {(!recording || isUnused({ recording, notes })) && <UndoReset {...history} />}
      <EarlierClusters {...history} />
    </>
  );
  return <ClusterConsole {...page} panel={panel} offer={offer} notice={notice} buttons={buttons} />;
}
