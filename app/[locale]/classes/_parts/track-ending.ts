/** A track's finale earns no points and is no assignment, so a class's pages link to it instead. */
import { listAssignedStages } from "@/lib/classes/model/assigned-stages";
import type { Assignment } from "@/lib/classes/model/assignments";
import type { Track, TrackEnding } from "@/lib/contract/track";

/** A final mission is a step, and is assigned like the others. */
export function findClosingPage({ ending }: Pick<Track, "ending">): TrackEnding | undefined {
  return ending?.kind === "mission" ? undefined : ending;
}

/** The closing page of the track whose labs and stages are exactly the assigned ones. */
export function findAssignedEnding(
  tracks: readonly Track[],
  assignments: readonly Assignment[],
): TrackEnding | undefined {
  const assigned = new Set(
    assignments.flatMap((each) =>
      each.kind === "lab" || each.kind === "stage"
        ? listAssignedStages(each).map((stage) => `${each.lab}/${stage}`)
        : [],
    ),
  );

  const track = tracks.find(({ steps }) => {
    const wanted = steps.flatMap(({ id, stages, allStages }) =>
      (stages ?? allStages ?? []).map((stage) => `${id}/${stage.id}`),
    );
    const isCovered = wanted.length > 0 && wanted.every((key) => assigned.has(key));
    return isCovered && new Set(wanted).size === assigned.size;
  });
  return track && findClosingPage(track);
}
