/** Fixtures for the tests of a course that changes. Not part of the product. */
import { listSplitStages } from "@/lib/contract/split-stages";
import type { Database } from "@/lib/db";
import { claimSubmission } from "@/lib/progress/claim";
import { type GradingJob, recordGrade } from "@/lib/progress/record";
import { gradeKey } from "@/lib/progress/testing";
import { recordPublished } from "../course/published";
import type { ClassSite } from "../model/access";
import { type CatalogLab, createCatalog } from "../model/catalog";
import { lab, reportWith } from ".";
import { examContent } from "./exams";

const text = (en: string) => ({ en, zh: en });

/** A version of the test lab with these stages. Each has one test, `<stage>.a`. */
export const labWith = (
  stages: readonly string[],
  changes: Partial<CatalogLab> = {},
): CatalogLab => ({
  ...lab,
  version: stages.join(),
  groups: stages.map((id) => ({ id, title: text(id) })),
  tests: stages.map((group) => ({ id: `${group}.a`, group, title: text(group), hidden: false })),
  ...changes,
});

/** A course of one lesson with these labs, and with all test missions but the lost ones. */
export function courseOf(
  labs: readonly CatalogLab[],
  lostMissions: readonly string[] = [],
): Pick<ClassSite, "catalog" | "examContent"> {
  const missions = ["outage", "leak", "storm", "drift"]
    .filter((id) => !lostMissions.includes(id))
    .map((id) => ({ id, title: text(id), difficulty: "medium" as const }));
  const mission = async (id: string) =>
    lostMissions.includes(id) ? undefined : examContent.mission(id);
  return {
    catalog: createCatalog([{ id: "intro", title: text("Intro"), labs, missions }]),
    examContent: { ...examContent, mission },
  };
}

/** Switches these views of one site to another course, as a restart does. */
export async function publish(
  sites: readonly [ClassSite, ...ClassSite[]],
  course: ReturnType<typeof courseOf>,
): Promise<void> {
  for (const site of sites) Object.assign(site, course);
  await recordPublished(sites[0]);
}

export async function waitingIds(db: Database): Promise<string[]> {
  const rows = await db.submission.findMany({ where: { status: "queued" }, select: { id: true } });
  return rows.map(({ id }) => id);
}

/** Grades the waiting submissions with the tests that their labs have now. */
export async function gradeStages(
  { db, catalog }: ClassSite,
  failingStages: (job: GradingJob) => readonly string[],
  except: readonly string[] = [],
): Promise<void> {
  for (const id of await waitingIds(db)) {
    if (except.includes(id)) continue;
    const job = await claimSubmission(db, "test/1/a/0", 3_600_000, new Date(), Infinity, { id });
    if (!job) continue;
    const { tests, groups } = catalog.labs.get(job.lab) ?? lab;
    const failing = tests.filter(({ group }) => failingStages(job).includes(group));
    const values = Object.fromEntries(failing.map((test) => [test.id, ""]));
    const report = { ...reportWith(values, job, tests), splitStages: listSplitStages(groups) };
    await recordGrade(db, gradeKey, job, report);
  }
}
