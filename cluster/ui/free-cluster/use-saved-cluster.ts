import { useEffect, useState } from "react";
import { messageOf } from "@/lib/contract/message-of";
import { isUnused } from "@/lib/contract/saved-cluster";
import { compileParts } from "../attempts/compile-parts";
import type { SourceServices } from "../source/services";
import { defaultCluster } from "../store/state";
import type { ConsoleStore } from "../store/store";
import { followCluster } from "./follow-cluster";
import { isSlowToResume, type SavedClusters } from "./saved-clusters";

/** The reason why the student has to choose between the saved cluster and a fresh one. */
export type ResumeProblem =
  | { readonly kind: "slow"; readonly minutes: number; readonly nodes: number }
  | { readonly kind: "failed"; readonly message: string };

/** A key names an earlier cluster to return to. */
type Choice = "resume" | "fresh" | { readonly key: string };

export interface SavedClusterControl {
  readonly obstacle: ResumeProblem | undefined;
  readonly choose: (choice: Choice) => void;
}

/** Starts the free cluster where the student left it, on any device, and keeps following it. */
export function useSavedCluster(
  store: ConsoleStore,
  repository: SavedClusters,
  compiler: Pick<SourceServices, "compile">,
  mayStart: boolean,
): SavedClusterControl {
  // Each new object opens the cluster again.
  const [request, setRequest] = useState<{ obstacle?: ResumeProblem; choice?: Choice }>({});

  useEffect(() => {
    const { obstacle, choice } = request;
    if (!mayStart || obstacle) return;
    const ended = new AbortController();
    const { signal } = ended;

    function reopen(): void {
      // The old cluster stops at once, so that a waiting command goes to the new one.
      ended.abort();
      setRequest({ choice: "resume" });
    }

    async function begin(): Promise<ResumeProblem | undefined> {
      if (typeof choice === "object") await repository.choose(choice.key);
      const saved = choice === "fresh" ? undefined : await repository.open();
      const nodes = saved?.notes.nodes ?? defaultCluster.nodes;
      // An unused cluster starts anew, with the student's current code.
      const run = saved && !isUnused(saved) ? saved : undefined;
      if (run && !choice && isSlowToResume(run))
        return { kind: "slow", minutes: Math.ceil(run.recording.end / 60_000), nodes };
      const resumed = run && { ...run, ...(await compileParts(run.sources, compiler)) };
      if (signal.aborted) return undefined;

      signal.addEventListener("abort", store.start({ ...defaultCluster, nodes }, resumed));
      followCluster(store, repository, reopen, signal);
      return undefined;
    }

    void begin()
      .catch((error: unknown): ResumeProblem => ({ kind: "failed", message: messageOf(error) }))
      .then((found) => found && !signal.aborted && setRequest({ obstacle: found }));
    return () => ended.abort();
  }, [store, repository, compiler, mayStart, request]);

  return { obstacle: request.obstacle, choose: (choice) => setRequest({ choice }) };
}
