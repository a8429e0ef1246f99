import { group } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import {
  findWithheldUntil,
  isGranted,
  type ReferenceAccess,
} from "@/lib/classes/secrecy/references";
import { isNeverShown } from "@/lib/config/references";
import { getCourse, labIdsOf } from "@/lib/content";
import { database } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/mission-sources";
import * as withheld from "@/lib/i18n/messages/withheld";
import { findLab } from "./labs";
import { loadSiteAccess } from "./reference-access";
import { referencePolicy } from "./reference-policy";

/**
 * For each of a mission's source labs that the viewer cannot open now, the reason. The text names
 * all labs with the same reason, so that it does not give away which one has the bug.
 * Asking does not count as viewing a solution.
 */
export async function sourceRefusals(
  viewer: Viewer | null,
  sourceLabs: readonly string[],
  locale: Locale,
): Promise<Record<string, string>> {
  if (sourceLabs.length === 0) return {};

  const policy = await referencePolicy();
  const offered = labIdsOf(await getCourse(locale));
  const accessByLab = await loadSiteAccess(viewer);
  function accessTo(lab: string): ReferenceAccess {
    const access = accessByLab(lab);
    const isHopeless = isNeverShown(policy, offered.includes(lab));
    return access === "reference-after-pass" && isHopeless ? "reference-never" : access;
  }
  const labs = await Promise.all(
    sourceLabs.map(async (id) => ({
      id,
      title: (await findLab(id))?.title[locale] ?? id,
      access: accessTo(id),
    })),
  );
  const words = messages[locale].student;
  const refusals: Record<string, string> = {};
  for (const [access, alike] of group(labs, (lab) => lab.access)) {
    if (isGranted(access)) continue;
    const ids = alike.map(({ id }) => id);
    const until =
      access === "reference-withheld" && (await findWithheldUntil(database(), viewer, ids));
    const reason = until ? withheld[locale].mission(until[locale]) : words[access];
    const sentences = [words.needs(alike.map(({ title }) => title)), reason];
    for (const id of ids) refusals[id] = sentences.join(locale === "zh" ? "" : " ");
  }
  return refusals;
}
