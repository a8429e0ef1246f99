import type { Frame, ScriptItem } from "@/lib/contract/scene-script";

/** An item in a place, or the place itself. */
export interface Spot {
  readonly place: string;
  readonly item?: string;
}

export interface Move {
  readonly to: Spot;
  /** Absent for an item that appears from nowhere. */
  readonly from?: Spot;
  /** Whether its label or tone differs from the last frame's. */
  readonly changed: boolean;
}

export interface Moves {
  /** One for each item of the new frame. */
  readonly moves: readonly Move[];
  /** The items that are in no place any more. */
  readonly gone: readonly Spot[];
}

/** Works out where each item of a frame comes from. */
export function movesBetween(before: Frame, after: Frame): Moves {
  const findItem = (frame: Frame, place: string, id: string): ScriptItem | undefined =>
    frame.places[place]?.items.find((item) => item.id === id);
  const oldSpots = spotsOf(before);
  const vacatedSpots = oldSpots.filter(({ place, item }) => !findItem(after, place, item.id));

  const moves = spotsOf(after).map(({ place, item }): Move => {
    const to = { place, item: item.id };
    const itemBefore = findItem(before, place, item.id);
    if (itemBefore) {
      return {
        to,
        from: to,
        changed: itemBefore.label !== item.label || itemBefore.tone !== item.tone,
      };
    }
    // An item that is new in its place comes from a place that it has left, or else from the sender
    // of a message to this place, or else from any place that has it.
    const findSameItems = (spots: typeof oldSpots) =>
      spots.filter((it) => it.item.id === item.id && it.place === (item.from ?? it.place));
    const sender = after.send?.find((message) => message.to === place && !message.lost)?.from;
    const origin =
      findSameItems(vacatedSpots)[0] ??
      findSameItems(oldSpots).find((it) => it.place === sender) ??
      findSameItems(oldSpots).at(-1);
    if (origin) return { to, from: { place: origin.place, item: item.id }, changed: false };
    return { to, ...(item.from && { from: { place: item.from } }), changed: false };
  });
  const gone = vacatedSpots
    .map(({ place, item }) => ({ place, item: item.id }))
    .filter(
      ({ place, item }) => !moves.some(({ from }) => from?.place === place && from.item === item),
    );
  return { moves, gone };
}

function spotsOf(frame: Frame): { place: string; item: ScriptItem }[] {
  return Object.entries(frame.places).flatMap(([place, { items }]) =>
    items.map((item) => ({ place, item })),
  );
}
