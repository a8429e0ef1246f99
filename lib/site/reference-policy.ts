/** The policy on reference solutions, and what it means for the course's missions. The export uses this file too, so it needs no database. */
import { environment } from "@/lib/config";
import type { ReferencePolicy } from "@/lib/config/references";
import { getCourse, getLanguages, getMissions, labIdsOf } from "@/lib/content";
import { missionsWithoutSource } from "@/lib/content/course/missions-without-source";
import { chooseReferencePolicy } from "@/lib/content/reference-policy";
import type { MissionListing } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/mission-sources";

export async function referencePolicy(): Promise<ReferencePolicy> {
  // An export always has the setting, so that its Chinese pages do not depend on the English course.
  return environment().REFERENCES ?? chooseReferencePolicy(await getCourse("en"));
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
