import type { Locale } from "@/lib/i18n/locales";
import type { Trace } from "@/lib/sim";
import type { LaneSpan, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { phaseOf, Picture } from "./picture";
import { rolloutWords } from "./words";
import { hasLostRequest, tellState } from "./sentences";

const tones = { starting: "muted", ready: "accent", preStop: "calm", draining: "warn" } as const;

/** Each pod's life, phase by phase. */
function spans({ events }: Trace, locale: Locale): LaneSpan[] {
  const found: LaneSpan[] = [];
  const nextChange = new Map<string, number>();
  for (const { kind, process, time, detail } of events.toReversed()) {
    const phase = kind === "state" ? phaseOf(detail) : undefined;
    if (phase === undefined) continue;
    const to = nextChange.get(process) ?? Infinity;
    nextChange.set(process, time);
    if (phase !== "gone" && to > time) {
      found.push({
        process,
        from: time,
        to,
        label: rolloutWords[locale].phases[phase],
        tone: tones[phase],
      });
    }
  }
  return found.reverse();
}

const lens: TraceLens = { state: tellState, isMistake: hasLostRequest, spans, Picture };
export default lens;
