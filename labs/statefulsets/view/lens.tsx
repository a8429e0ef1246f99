import type { Locale } from "@/lib/i18n/locales";
import type { Json, Trace, TraceEvent } from "@/lib/sim";
import type { LaneSpan, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { Picture, runningOf } from "./picture";
import { words } from "./words";
import { tellState } from "./sentences";

const hasLostWrites = ({ kind, detail }: TraceEvent) =>
  kind === "state" && Number(fieldsOf(detail).lostWrites) > 0;

/** The containers on each node, and the time from the first lost write on. */
function spans({ events }: Trace, locale: Locale): LaneSpan[] {
  const found: LaneSpan[] = [];
  const nextChange = new Map<string, number>();
  for (const { kind, process, time, detail } of events.toReversed()) {
    if (kind !== "state" && kind !== "crash") continue;
    const label = runningOf(detail).join(", ");
    const to = nextChange.get(process) ?? Infinity;
    nextChange.set(process, time);
    if (label) found.unshift({ process, from: time, to, label, tone: "accent" });
  }
  const loss = events.find(hasLostWrites);
  if (loss) {
    const label = words[locale].losing;
    found.push({ process: "storage", from: loss.time, to: Infinity, label, tone: "warn" });
  }
  return found;
}

function message(sent: Json, locale: Locale): string {
  const { type, index } = fieldsOf(sent);
  if (type === "write") return words[locale].write(String(index));
  return type === "pods" ? words[locale].pods : words[locale].heartbeat;
}

const lens: TraceLens = {
  state: tellState,
  spans,
  message,
  isMistake: hasLostWrites,
  Picture,
  inlinePicture: true,
  pictureAtEnd: true,
  translations: {
    zh: {
      controller: "StatefulSet 控制器",
      collector: "Pod 垃圾回收器",
      storage: "存储",
      running: "运行中的容器",
      lostWrites: "丢失的写入",
      volumes: "卷",
      records: "记录",
    },
  },
};
export default lens;
