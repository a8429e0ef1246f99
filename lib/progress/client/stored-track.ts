/** Moves the choice of a track into its owner's items, and the stored one into the `Reader`. */
import { editItem } from "./items/merge";
import { type ChosenTrack, parseTrack, trackItemKey } from "./items/track-item";
import { isOwnerCurrent, pageOwner } from "./page-owner";
import type { OwnedProgress } from "./progress";
import { currentReader, noteReader, trackKey } from "./reader";
import { trackStartKey } from "./track-start";

/** A choice that no storage has yet. `start` is null if the reader left a track, or resumed one. */
interface Choice {
  readonly id: string;
  readonly start: string | null;
}

let updating: Promise<void> = Promise.resolve();

/** Calls run one after another, so an earlier track never replaces a later one. Never rejects. */
export function updateTrack(progress: OwnedProgress): Promise<void> {
  return (updating = updating.then(() => moveChoice(progress)).catch(() => undefined));
}

async function moveChoice({ owner, opened, accountItems }: OwnedProgress): Promise<void> {
  const storage = await opened;
  const isCurrent = (): boolean => isOwnerCurrent() && pageOwner() === owner;
  if (!isCurrent()) return;

  const choice = readChoice();
  if (choice) {
    await storage.update("items", trackItemKey, (stored) => {
      const text = JSON.stringify(applyChoice(parseTrack(stored?.text), choice));
      return text === stored?.text ? stored : editItem(trackItemKey, text, stored?.lineage);
    });
  }
  const item = await storage.get("items", trackItemKey);
  if (!item || !isCurrent()) return;
  accountItems?.sendSoon([item]);

  const track = parseTrack(item.text);
  const isChanged = track.id !== currentReader().chosenTrack?.id;
  noteReader({ chosenTrack: track });
  if (choice && JSON.stringify(choice) === JSON.stringify(readChoice())) {
    localStorage.removeItem(trackKey);
    localStorage.removeItem(trackStartKey);
  }
  // The script in the page's header listens to this event, which the browser sends only to other tabs.
  if (choice || isChanged) globalThis.dispatchEvent?.(new Event("storage"));
}

/** Up to release 1.6, a choice stayed in localStorage, so it may be much older than the stored one. */
function applyChoice(stored: ChosenTrack, { id, start }: Choice): ChosenTrack {
  const startedAt = Number(start) || stored.startedAt;
  return startedAt < stored.startedAt ? stored : { id, startedAt };
}

function readChoice(): Choice | undefined {
  try {
    const id = localStorage.getItem(trackKey);
    return id === null ? undefined : { id, start: localStorage.getItem(trackStartKey) };
  } catch {
    return undefined;
  }
}
