import type { Locale } from "@/lib/i18n/locales";
import type { Json, Trace } from "@/lib/sim";
import type { LaneSpan, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { frameLabel } from "@/labs/world/view/words";
import { Picture } from "./picture";
import { leaseWords } from "./words";
import { messagePhrase, tellState } from "./sentences";

/** When each candidate did the work of a leader. */
function spans({ events }: Trace, locale: Locale): LaneSpan[] {
  const found: LaneSpan[] = [];
  const since = new Map<string, number>();
  const close = (process: string, to: number) => {
    const from = since.get(process);
    if (from === undefined) return;
    since.delete(process);
    found.push({ process, from, to, label: leaseWords[locale].leads, tone: "accent" });
  };
  for (const { kind, process, time, detail } of events) {
    if (kind === "crash") close(process, time);
    if (kind !== "state") continue;
    const { acting } = fieldsOf(detail);
    if (acting === true && !since.has(process)) since.set(process, time);
    if (acting === false) close(process, time);
  }
  for (const process of [...since.keys()]) close(process, Infinity);
  return found.sort((a, b) => a.from - b.from);
}

/** What is done to the lease, in a word, and the server's answer. */
function message(frame: Json, locale: Locale): string {
  const { request, status } = fieldsOf(frame);
  const { method, url } = fieldsOf(request);
  const { requests } = leaseWords[locale];
  if (typeof method === "string" && String(url).includes("/leases"))
    return requests[method] ?? method;
  return requests[String(status)] ?? frameLabel(frame, locale);
}

/** An election over a lease: who leads when, and on a time line what each candidate knows of the lease. */
const lens: TraceLens = { messagePhrase, state: tellState, spans, message, Picture };
export default lens;
