import { useEffect, useState } from "react";
import { messageOf } from "@/lib/contract/message-of";
import { compileParts } from "../attempts/compile-parts";
import type { SourceServices } from "../source/services";
import { defaultCluster } from "../store/state";
import type { ConsoleStore } from "../store/store";
import { isSlowToResume, type SavedClusters } from "./saved-clusters";

/** The reason why the student has to choose between the saved cluster and a fresh one. */
export type ResumeProblem =
  | { readonly kind: "slow"; readonly minutes: number; readonly nodes: number }
  | { readonly kind: "failed"; readonly message: string };

type Choice = "resume" | "fresh";

export interface SavedClusterControl {
  readonly obstacle: ResumeProblem | undefined;
  readonly choose: (choice: Choice) => void;
}

/** Starts the free cluster where the student left it. */
export function useSavedCluster(
  store: ConsoleStore,
  repository: SavedClusters,
  compiler: Pick<SourceServices, "compile">,
  mayStart: boolean,
): SavedClusterControl {
  const [{ obstacle, choice }, setState] = useState<{ obstacle?: ResumeProblem; choice?: Choice }>(
    {},
  );
  useEffect(() => {
    if (!mayStart || obstacle) return;
    let isCurrent = true;
    let stop = (): void => {};
    async function begin(): Promise<ResumeProblem | undefined> {
      const run = choice === "fresh" ? undefined : (await repository.open("own")).run;
      const nodes = run?.notes?.nodes ?? defaultCluster.nodes;
      if (run && !choice && isSlowToResume(run))
        return { kind: "slow", minutes: Math.ceil(run.recording.end / 60_000), nodes };
      const resumed = run && { ...run, ...(await compileParts(run.sources, compiler)) };
      if (isCurrent) stop = store.start({ ...defaultCluster, nodes }, resumed);
      return undefined;
    }
    void begin()
      .catch((error: unknown): ResumeProblem => ({ kind: "failed", message: messageOf(error) }))
      .then((found) => found && isCurrent && setState({ obstacle: found }));
    return () => {
      isCurrent = false;
      stop();
    };
  }, [store, repository, compiler, mayStart, obstacle, choice]);
  return { obstacle, choose: (next) => setState({ choice: next }) };
}
