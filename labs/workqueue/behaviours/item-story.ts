import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";

/** So many of an item's last events are told. */
const room = 6;

/** The last times that an item was added, taken and finished. */
export function tellItem(events: readonly TraceEvent[], item: string): StoryEvent[] {
  const lines = events.flatMap((event) => {
    const text = describe(event, item);
    return text ? [{ ...event, text }] : [];
  });

  // Of many adds in a row, the last two say enough.
  const isSurplus = (i: number): boolean =>
    lines[i]?.text.en === lines[i + 1]?.text.en && lines[i]?.text.en === lines[i + 2]?.text.en;
  return lines.filter((_, i) => !isSurplus(i)).slice(-room);
}

function describe({ kind, process, detail }: TraceEvent, item: string): Text | undefined {
  if (kind !== "log" && kind !== "note") return undefined;

  const { message, text } = detail as { readonly message?: string; readonly text?: string };
  switch (message ?? text) {
    case `add("${item}")`:
      return { en: `"${item}" is added to the queue`, zh: `“${item}”被加入队列` };
    case `works on ${item}`:
      return {
        en: `${process} gets "${item}", and starts to work on it`,
        zh: `${process} 取到“${item}”，开始处理`,
      };
    case `done with ${item}`:
      return { en: `${process} is done with "${item}"`, zh: `${process} 处理完“${item}”` };
    default:
      return undefined;
  }
}
