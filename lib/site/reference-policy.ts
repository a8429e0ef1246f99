/** The policy on reference solutions, and what it means for the course's missions. The export uses this file too, so it needs no database. */
import { environment } from "@/lib/config";
import { processState } from "@/lib/config/process-state";
import type { ReferencePolicy, SitePolicy } from "@/lib/config/references";
import { getCourse, getLanguages, getMissions, labIdsOf } from "@/lib/content";
import { missionsWithoutSource } from "@/lib/content/course/missions-without-source";
import { chooseReferencePolicy } from "@/lib/content/reference-policy";
import { builtInLabs } from "@/lib/content/schema/built-in";
import type { MissionListing } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { allLabs } from "./labs";

export async function loadSitePolicy(): Promise<SitePolicy> {
  // An export decides once, so that its Chinese pages do not depend on the English course.
  if (processState.exportedPolicy) return processState.exportedPolicy;

  const course = await getCourse("en");
  const isChosen = (environment().REFERENCES ?? course.references) !== undefined;
  // Only the author sees a preview.
  const isPreview = processState.preview !== undefined || process.env.NODE_ENV === "development";
  const labs = isChosen || isPreview ? [] : await allLabs();
  const heldLabs = new Set(labs.map(({ id }) => id).filter((id) => !builtInLabs.has(id)));
  return { references: chooseReferencePolicy(course), heldLabs };
}

export async function referencePolicy(): Promise<ReferencePolicy> {
  return (await loadSitePolicy()).references;
}

/**
 * Tells the host which missions the policy keeps students from completing.
 * @param locale by default English, unless the course has only Chinese
 */
export async function policyWarnings(
  form: "server" | "export",
  locale?: Locale,
): Promise<string[]> {
  const policy = await referencePolicy();
  if (policy === "always") return [];
  const language = locale ?? ((await getLanguages()).includes("en") ? "en" : "zh");
  const words = messages[language].host;
  const warnAbout = (missions: MissionListing[], formatWarning: (titles: string[]) => string) =>
    missions.length > 0 ? [formatWarning(missions.map(({ title }) => title[language]))] : [];
  const withBug = (await getMissions()).filter(({ sourceLabs }) => sourceLabs);
  if (form === "export") {
    return [
      ...(policy === "after-pass" ? [words.exportedAfterPass] : []),
      ...warnAbout(withBug, words.exported),
    ];
  }
  const blocked = missionsWithoutSource(withBug, policy, labIdsOf(await getCourse(language)));
  return [
    ...warnAbout(blocked, policy === "never" ? words.never : words.leftOut),
    ...warnAbout(
      withBug.filter((mission) => !blocked.includes(mission)),
      words.afterPass,
    ),
  ];
}
