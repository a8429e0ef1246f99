import type { Locale } from "@/lib/i18n/locales";
import type { Trace } from "@/lib/sim";
import type { LaneSpan, TraceLens } from "../lens";

/** A lens reads what a student's code has said; one that stumbles shades nothing. */
export function spansOf(
  trace: Trace,
  lens: TraceLens | undefined,
  locale: Locale,
): readonly LaneSpan[] {
  try {
    return lens?.spans?.(trace, locale) ?? [];
  } catch {
    return [];
  }
}
