import { group } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import { describeHold } from "@/lib/classes/secrecy/explain";
import { getCourse, labIdsOf } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { findLab } from "./labs";
import { decideSolutions } from "./reference-access";

/**
 * For each of a mission's source labs that the viewer cannot open now, the reason. The text names
 * all labs with the same reason, so that it does not give away which one has the bug.
 */
export async function sourceRefusals(
  viewer: Viewer | null,
  sourceLabs: readonly string[],
  locale: Locale,
): Promise<Record<string, string>> {
  const words = messages[locale].student;
  const offered = labIdsOf(await getCourse(locale));
  const closed: { id: string; title: string; reason: string }[] = [];
  for (const [id, decision] of await decideSolutions(viewer, sourceLabs)) {
    if (decision === "open") continue;
    // A lab that the course leaves out cannot be passed.
    const isHopeless =
      decision.reason === "never" || (decision.reason === "after-pass" && !offered.includes(id));
    const reason = isHopeless ? words.never : describeHold(decision, "solution", viewer, locale);
    closed.push({ id, title: (await findLab(id))?.title[locale] ?? id, reason });
  }

  const refusals: Record<string, string> = {};
  for (const [reason, alike] of group(closed, (lab) => lab.reason)) {
    const sentences = [words.needs(alike.map(({ title }) => title)), reason];
    for (const { id } of alike) refusals[id] = sentences.join(locale === "zh" ? "" : " ");
  }
  return refusals;
}
