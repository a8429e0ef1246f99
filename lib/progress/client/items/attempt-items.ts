/** A practice attempt as an item. The key names the mission and the attempt, and the text is the rest as JSON. */
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import { freeClusterName, joinClusters } from "@/lib/contract/saved-cluster";
import { itemPrefix } from "@/lib/contract/work-items";

type Played = Omit<SavedAttempt, "mission" | "key">;

/** The keys of a mission's attempts are a group in the storage. */
export const attemptGroup = (mission: string): string => itemPrefix.attempt + mission;

export const attemptKey = ({ mission, key }: Pick<SavedAttempt, "mission" | "key">): string =>
  `${attemptGroup(mission)}\n${key}`;

export function encodeAttempt({ mission: _, key: __, ...played }: SavedAttempt): string {
  return JSON.stringify(played);
}

/** Returns the attempts among the items that are not deleted, newest first. */
export function decodeAttempts(
  items: readonly { readonly key: string; readonly text: string | null }[],
): SavedAttempt[] {
  const attempts = items.flatMap(({ key: itemKey, text }) => {
    if (text === null) return [];
    const [mission = "", key = ""] = itemKey.slice(itemPrefix.attempt.length).split("\n");
    return [{ ...(JSON.parse(text) as Played), mission, key }];
  });
  return attempts.sort((a, b) => b.playedAt - a.playedAt);
}

/** Returns the text that has the work of both versions of an attempt, if either has. */
export function joinAttempts(
  key: string,
  laterText: string,
  earlierText: string,
): string | undefined {
  const later = JSON.parse(laterText) as Played;
  const earlier = JSON.parse(earlierText) as Played;
  if (!key.startsWith(attemptKey({ mission: freeClusterName, key: "" })))
    return continuesAttempt(later, earlier) ? laterText : undefined;

  const joined = joinClusters(later, earlier);
  return joined && (joined === later ? laterText : earlierText);
}

/** Whether an attempt has all the work of another, such as one whose clock ran on in an unused tab. */
function continuesAttempt(later: Played, earlier: Played): boolean {
  const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
  const { drafts, branches = [] } = earlier.notes;
  return (
    (later.isFinished || !earlier.isFinished) &&
    earlier.recording.inputs.every((input, i) => isSame(input, later.recording.inputs[i])) &&
    Object.entries(drafts).every(([lab, files]) => isSame(files, later.notes.drafts[lab])) &&
    branches.every((branch, i) => isSame(branch, later.notes.branches?.[i]))
  );
}
