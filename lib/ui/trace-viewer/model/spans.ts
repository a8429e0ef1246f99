import type { Locale } from "@/lib/i18n/locales";
import type { Trace } from "@/lib/sim";
import type { LaneSpan, TraceLens } from "../lens";

/**
 * The lens's shaded spans. A lens reads data from a student's code, so it may throw. Then there are
 * none.
 */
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
