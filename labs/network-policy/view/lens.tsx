import type { Locale } from "@/lib/i18n/locales";
import type { Trace, TraceEvent } from "@/lib/sim";
import type { LaneSpan, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { Picture } from "./picture";
import { words } from "./words";
import { tellFirewall } from "./sentences";

const isMistake = ({ kind, detail }: TraceEvent) =>
  kind === "state" && fieldsOf(detail).mistake !== undefined;

/** The time from a node's wrong verdict on. */
function spans({ events }: Trace, locale: Locale): LaneSpan[] {
  const label = words[locale].wrong;
  return events
    .filter(isMistake)
    .map(({ process, time }) => ({ process, from: time, to: Infinity, label, tone: "warn" }));
}

const lens: TraceLens = {
  state: tellFirewall,
  spans,
  message: (sent) => String(fieldsOf(sent).change ?? ""),
  isMistake,
  Picture,
  inlinePicture: true,
  translations: {
    zh: {
      isolated: "被隔离的地址",
      rules: "规则",
      mistake: "错误的判定",
      wasAllowed: "是否被放行",
      address: "地址",
      labels: "标签",
    },
  },
};
export default lens;
