import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";
import type { LeaseSpec } from "@reconcile/api";

/** So many of the last events are told. */
const room = 6;

/** Tells who held the lease, when it was last renewed, and who did the work of a leader. */
export function tellLeaders(events: readonly TraceEvent[]): StoryEvent[] {
  const lines: StoryEvent[] = [];
  const acting = new Set<string>();
  let lease: LeaseSpec | undefined;
  let writtenAt = 0;
  /** The line of the present holder's latest renewal. A later renewal replaces it. */
  let renewal: StoryEvent | undefined;

  for (const event of events) {
    const { kind, process, detail } = event;
    if (kind === "crash") acting.delete(process);
    if (kind !== "state") continue;

    if (process !== "apiserver") {
      const isActing = (detail as { readonly acting: boolean }).acting;
      if (isActing === acting.has(process)) continue;
      const text = isActing
        ? tellStart(process, [...acting], lease?.holderIdentity)
        : tellStop(process);
      if (isActing) acting.add(process);
      else acting.delete(process);
      lines.push({ ...event, text });
      continue;
    }

    const stored = (detail as { readonly shows?: LeaseSpec }).shows;
    if (!stored || JSON.stringify(stored) === JSON.stringify(lease)) continue;
    const holder = stored.holderIdentity ?? "";
    const isRenewal = holder !== "" && holder === lease?.holderIdentity;
    if (isRenewal && renewal) lines.splice(lines.indexOf(renewal), 1);
    const line = {
      ...event,
      text: isRenewal ? tellRenewal(holder) : tellHolder(holder, lease, event.time - writtenAt),
    };
    lines.push(line);
    renewal = isRenewal ? line : undefined;
    lease = stored;
    writtenAt = event.time;
  }
  return lines.slice(-room);
}

function tellStart(name: string, others: readonly string[], holder: string | undefined): Text {
  if (others.length === 0)
    return { en: `${name} starts to lead`, zh: `${name} 开始做 Leader 的工作` };

  const en = `${name} starts to lead, while ${others.join(", ")} still does`;
  const zh = `${name} 开始做 Leader 的工作，而 ${others.join("、")} 还没有停下`;
  if (!holder || holder === name) return { en, zh };
  return { en: `${en}. The lease belongs to ${holder}`, zh: `${zh}。Lease 属于 ${holder}` };
}

function tellStop(name: string): Text {
  return { en: `${name} stops leading`, zh: `${name} 停止做 Leader 的工作` };
}

function tellRenewal(holder: string): Text {
  return { en: `${holder} renews the lease`, zh: `${holder} 续约` };
}

/** @param age the time since the lease was last written, in ms */
function tellHolder(holder: string, before: LeaseSpec | undefined, age: number): Text {
  if (holder === "") return { en: "The lease is released", zh: "Lease 被释放" };
  const previous = before?.holderIdentity;
  if (!previous) return { en: `${holder} takes the lease`, zh: `${holder} 取得 Lease` };

  const seconds = Math.round(age / 100) / 10;
  return {
    en: `${holder} takes the lease, ${seconds} s after ${previous} last wrote it`,
    zh: `${holder} 取得 Lease，此时距 ${previous} 上次写入过了 ${seconds} 秒`,
  };
}
