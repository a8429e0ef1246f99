/** The chosen track as an item. */
import { itemPrefix } from "@/lib/contract/work-items";

export interface ChosenTrack {
  /** It is "" for the whole course. */
  readonly id: string;
  /** When the reader last started a track. Earlier work doesn't say where they are on it. */
  readonly startedAt: number;
}

/** Its text is a {@link ChosenTrack} as JSON. */
export const trackItemKey = `${itemPrefix.choice}track`;

/** An item can come from a work file, which anybody can edit. */
export function parseTrack(text: string | null | undefined): ChosenTrack {
  try {
    const { id, startedAt } = JSON.parse(text ?? "") as ChosenTrack;
    if (typeof id === "string" && Number.isSafeInteger(startedAt)) return { id, startedAt };
  } catch {
    // The text is missing or damaged.
  }
  return { id: "", startedAt: 0 };
}
