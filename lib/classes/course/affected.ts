/**
 * Before the site's operator publishes a new version of the course, this file lists the classes and
 * the students' drafts that it would affect. A draft is a student's saved code for a lab, and a
 * starter is the initial content of one of its files.
 */
import { en as words } from "@/lib/i18n/messages/course-changes";
import type { ClassSite } from "../model/access";
import { previewRuleChange } from "./current-rules";
import { type CourseProblem, findCourseProblems } from "./problems";
import { computeVersions, filePrefix, loadPublishedVersions, type Versions } from "./versions";

export interface Affected {
  readonly heading: string;
  readonly lines: readonly string[];
  /** Set if publishing itself changes scores, which only new rules for totals do. */
  readonly changesScores?: boolean;
}

/**
 * Lists the problems that a new course would cause, without those that the published one has too.
 * @param site the site with the new course
 */
export async function listAffected(site: ClassSite): Promise<Affected[]> {
  const before = await loadPublishedVersions(site);
  const after = await computeVersions(site);
  function isNew({ causes }: CourseProblem): boolean {
    // If the published course has recorded no versions, any problem may be new.
    if (!before) return true;
    return causes.some((key) => before[key] !== after[key]);
  }
  const all: Affected[] = [];
  for (const classRow of await site.db.class.findMany({ orderBy: { createdAt: "asc" } })) {
    const problems = await findCourseProblems(site, classRow);
    const scores = await previewRuleChange(site, classRow);
    const lines = [...scores, ...problems.filter(isNew).map(describeProblem)];
    all.push({ heading: `Class "${classRow.name}"`, lines, changesScores: scores.length > 0 });
  }
  const drafts = await listAffectedDrafts(site, before, after);
  all.push({ heading: "Students' saved code", lines: drafts });
  return all.filter(({ lines }) => lines.length > 0);
}

function describeProblem({ assignment, text }: CourseProblem): string {
  return `${words.named(assignment.title.en, assignment.section)}: ${text.en}`;
}

async function listAffectedDrafts(
  { db }: ClassSite,
  before: Versions | undefined,
  after: Versions,
): Promise<string[]> {
  const labs = await db.draft.groupBy({ by: ["lab"], _count: true, orderBy: { lab: "asc" } });
  if (labs.length === 0) return [];
  if (!before)
    return ["It was not checked, because the published version did not record its starters."];
  return labs.flatMap(({ lab, _count: count }) => {
    const changes = describeFileChanges(lab, before, after);
    if (changes === undefined) return [];
    return `${lab} (${count} ${count === 1 ? "account" : "accounts"}): ${changes}.`;
  });
}

/** Says what has happened to the files that students write in a lab. Undefined if nothing has. */
function describeFileChanges(lab: string, before: Versions, after: Versions): string | undefined {
  const prefix = filePrefix(lab);
  const fileKeysIn = (versions: Versions) =>
    Object.keys(versions).filter((key) => key.startsWith(prefix));
  const changedKeys = fileKeysIn(before).filter((key) => before[key] !== after[key]);
  if (changedKeys.length === 0) return undefined;
  if (fileKeysIn(after).length === 0) return "the lab is no longer in the course";
  const changes = changedKeys.map((key) => {
    const path = key.slice(prefix.length);
    return key in after ? `${path} has a new starter` : `${path} is no longer in the lab`;
  });
  return changes.join("; ");
}
