/** Tells the host whom a course would affect if it replaced the published one. */
import { en as words } from "@/lib/i18n/messages/course-changes";
import type { Site } from "../model/access";
import { courseProblems } from "./problems";
import { filePrefix, publishedVersions, type Versions, versionsOf } from "./versions";

export interface Affected {
  readonly heading: string;
  readonly lines: readonly string[];
}

/** @param site has the new course. The problems that the published one has too are left out. */
export async function listAffected(site: Site): Promise<Affected[]> {
  const [before, after] = [await publishedVersions(site), await versionsOf(site)];
  const all: Affected[] = [];
  for (const of of await site.db.class.findMany({ orderBy: { createdAt: "asc" } })) {
    const lines = (await courseProblems(site, of))
      .filter(({ causes }) => !before || causes.some((key) => before[key] !== after[key]))
      .map(
        ({ assignment: { title, section }, text }) =>
          `${words.named(title.en, section)}: ${text.en}`,
      );
    all.push({ heading: `Class "${of.name}"`, lines });
  }
  all.push({ heading: "Drafts in accounts", lines: await affectedDrafts(site, before, after) });
  return all.filter(({ lines }) => lines.length > 0);
}

async function affectedDrafts(
  { db }: Site,
  before: Versions | undefined,
  after: Versions,
): Promise<string[]> {
  const labs = await db.draft.groupBy({ by: ["lab"], _count: true, orderBy: { lab: "asc" } });
  if (!before)
    return labs.length > 0
      ? ["They were not checked, because the published version did not record its starters."]
      : [];
  return labs.flatMap(({ lab, _count: count }) => {
    const prefix = filePrefix(lab);
    const keysIn = (versions: Versions) =>
      Object.keys(versions).filter((key) => key.startsWith(prefix));
    const changes = keysIn(before)
      .filter((key) => before[key] !== after[key])
      .map(
        (key) =>
          `${key.slice(prefix.length)} ${key in after ? "has a new starter" : "is no longer in the lab"}`,
      );
    if (changes.length === 0) return [];
    const what =
      keysIn(after).length > 0 ? changes.join("; ") : "the lab is no longer in the course";
    return `${lab} (${count} ${count === 1 ? "draft" : "drafts"}): ${what}.`;
  });
}
