"use client";
import { useMemo, useState, type ReactNode } from "react";
import type { FinaleOutline } from "@/cluster/finale/outline";
import type { CodeLine } from "@/cluster/finale/protocol";
import type { Locale } from "@/lib/i18n/locales";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { OwnParts } from "../store/services";
import { Closing } from "./closing";
import { FinaleContext, type FinaleSetting } from "./context";
import { haveDraftsChanged, withDrafts } from "./draft";
import { CodeDialog } from "./own-code";
import { Player } from "./player";
import type { EndedTrack, FinaleLabs, FinaleServices } from "./services";
import { useRun } from "./use-run";

interface Props {
  readonly outline: FinaleOutline;
  readonly locale: Locale;
  readonly services: FinaleServices;
  readonly labs: FinaleLabs;
  readonly track: EndedTrack | undefined;
  /** The URL of the free cluster, if the course has one. */
  readonly freeCluster: string | undefined;
}

/** Runs a finale's chapters on the student's parts, and lists what each part did. */
export function FinalePage(props: Props): ReactNode {
  const { services } = props;
  const [attempt, setAttempt] = useState<AttemptState>({
    count: 0,
    setAside: [],
    drafts: undefined,
  });
  const { value: tested } = useLoaded(services.ownParts);
  const { drafts } = attempt;
  const found = useMemo(
    () => (tested && drafts ? withDrafts(tested, drafts) : tested),
    [tested, drafts],
  );
  const begin = (change: Partial<AttemptState>): void =>
    setAttempt((last) => ({ ...last, ...change, count: last.count + 1 }));
  const actions: Actions = {
    restart: (labs = []) => begin({ setAside: [...attempt.setAside, ...labs] }),
    runFinished: () => begin({ setAside: [], drafts: undefined }),
    async runDrafts() {
      const latest = await services.compileDrafts(tested?.files ?? {});
      if (attempt.setAside.length === 0 && !haveDraftsChanged(drafts, latest)) return false;
      const isEmpty = !haveDraftsChanged(undefined, latest);
      begin({ setAside: [], drafts: isEmpty ? undefined : latest });
      return true;
    },
  };
  return <Attempt key={attempt.count} {...props} {...actions} {...attempt} found={found} />;
}

type Actions = Pick<FinaleSetting, "restart" | "runDrafts" | "runFinished">;

interface AttemptState extends Pick<FinaleSetting, "setAside" | "drafts"> {
  readonly count: number;
}

type AttemptProps = Props & Actions & AttemptState & Pick<FinaleSetting, "found">;

function Attempt({ track, freeCluster, count, ...given }: AttemptProps): ReactNode {
  const { outline, services, found, setAside } = given;
  const running = useMemo(() => found && without(found, setAside), [found, setAside]);
  const run = useRun(outline.id, services, running?.own);
  const [shownLine, showLine] = useState<CodeLine>();
  return (
    <FinaleContext value={{ ...given, running, showLine }}>
      <Player run={run} track={track} takesFocus={count > 0} />
      <Closing chapters={Object.values(run.chapters)} freeCluster={freeCluster} />
      {shownLine && <CodeDialog at={shownLine} onClose={() => showLine(undefined)} />}
    </FinaleContext>
  );
}

function without(parts: OwnParts, labs: readonly string[]): OwnParts {
  const keep = <T,>(byLab: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(byLab).filter(([lab]) => !labs.includes(lab)));
  return { ...parts, own: keep(parts.own), files: keep(parts.files) };
}
