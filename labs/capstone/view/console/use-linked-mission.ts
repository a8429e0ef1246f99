import { useEffect, useState } from "react";
import type { Scene } from "../../live/protocol";
import { fetchMissionPart, type LinkedMission } from "../mission-data";
import type { ConsoleStore } from "./store";

/**
 * Starts the cluster with the mission that the page's URL names, and keeps the URL up to date. A link holds a mission and a seed, and never
 * any code. Returns the reason if the mission can't be loaded.
 *
 * @param missions under `npm run dev`, a new array after each edit, which restarts the mission
 */
export function useLinkedMission(
  store: ConsoleStore,
  scene: Scene,
  missions: readonly LinkedMission[],
): string | undefined {
  const [problem, setProblem] = useState<string>();
  const [hasStarted, setStarted] = useState(false);

  useEffect(() => {
    const query = new URLSearchParams(location.search);
    const seed = Number(/^\d{1,9}$/.exec(query.get("seed") ?? "")?.[0] ?? 1);
    const linked = missions.find(({ id }) => id === query.get("mission"));
    let stop: (() => void) | undefined;
    let isCurrent = true;
    const start = (mission: Scene["mission"], reason?: string) => {
      if (!isCurrent) return;
      stop = store.start({ seed, nodes: 3, mission });
      setProblem(reason);
      setStarted(reason === undefined);
    };
    if (!linked) start(undefined);
    else
      fetchMissionPart(linked, "mission").then(start, (error: Error) =>
        start(undefined, error.message),
      );
    return () => {
      isCurrent = false;
      stop?.();
    };
  }, [store, missions]);

  useEffect(() => {
    const { mission, seed } = scene;
    // A link that couldn't be loaded stays, so that a reload tries it again.
    if (!hasStarted && !mission) return;
    const url = mission ? `?mission=${mission.id}&seed=${seed}` : location.pathname;
    history.replaceState(history.state, "", url);
  }, [scene, hasStarted]);

  return problem;
}
