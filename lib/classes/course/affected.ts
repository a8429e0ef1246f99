/** Tells the host whom a course would affect if it replaced the published one. */
import { en as words } from "@/lib/i18n/messages/course-changes";
import type { ClassSite } from "../model/access";
import { findCourseProblems } from "./problems";
import { computeVersions, filePrefix, loadPublishedVersions, type Versions } from "./versions";

export interface Affected {
  readonly heading: string;
  readonly lines: readonly string[];
}

/**
 * Lists the problems that a new course would cause, without those that the published one has too.
 * @param site the site with the new course
 */
export async function listAffected(site: ClassSite): Promise<Affected[]> {
  const [before, after] = [await loadPublishedVersions(site), await computeVersions(site)];
  const all: Affected[] = [];
  for (const classRow of await site.db.class.findMany({ orderBy: { createdAt: "asc" } })) {
    const lines = (await findCourseProblems(site, classRow))
      .filter(({ causes }) => !before || causes.some((key) => before[key] !== after[key]))
      .map(
        ({ assignment: { title, section }, text }) =>
          `${words.named(title.en, section)}: ${text.en}`,
      );
    all.push({ heading: `Class "${classRow.name}"`, lines });
  }
  all.push({ heading: "Drafts in accounts", lines: await listAffectedDrafts(site, before, after) });
  return all.filter(({ lines }) => lines.length > 0);
}

async function listAffectedDrafts(
  { db }: ClassSite,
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
    const description =
      keysIn(after).length > 0 ? changes.join("; ") : "the lab is no longer in the course";
    return `${lab} (${count} ${count === 1 ? "draft" : "drafts"}): ${description}.`;
  });
}
