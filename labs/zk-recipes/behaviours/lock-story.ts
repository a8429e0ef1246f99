import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";
import type { Deed } from "./ensemble-scene";

/** Tells who queued, left and took the lock, until a second client takes it. */
export function tellSecondHolder(events: readonly TraceEvent[]): StoryEvent[] {
  const lines: StoryEvent[] = [];
  const deeds = new Map<string, Deed | undefined>();
  let holder: string | undefined;

  for (const event of events) {
    const { kind, process: name, detail } = event;
    const tell = (text: Text): void => void lines.push({ ...event, text });

    const expired = kind === "log" && /session of (\S+) has expired/.exec(JSON.stringify(detail));
    if (expired) tell({ en: `${expired[1]}'s session expires`, zh: `${expired[1]} 的会话过期` });
    if (kind === "crash") tell({ en: `${name} crashes`, zh: `${name} 崩溃` });

    const { doing } = (kind === "state" ? detail : {}) as { readonly doing?: Deed };
    if (doing === undefined || doing === deeds.get(name)) continue;
    deeds.set(name, doing);

    if (doing === "waits" && holder !== undefined)
      tell({ en: `${name} queues for the lock`, zh: `${name} 排队等锁` });
    if (doing !== "holds") continue;
    if (holder !== undefined) {
      tell({
        en: `${name} takes the lock, while ${holder} still holds it`,
        zh: `${name} 得到了锁，而 ${holder} 仍持有它`,
      });
      return lines;
    }
    holder = name;
    tell({ en: `${name} takes the lock`, zh: `${name} 得到锁` });
  }
  return [];
}
