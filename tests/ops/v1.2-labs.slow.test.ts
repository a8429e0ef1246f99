/** Grades the code that students wrote with release 1.2 by the tests of the labs that were recut since. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { viewerOf } from "@/lib/auth/viewer";
import { recordPublished } from "@/lib/classes/course/published";
import { labItem, stagePrefix } from "@/lib/classes/model/item";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { readers } from "@/lib/classes/testing";
import { examContent } from "@/lib/classes/testing/exams";
import { showBorrowed } from "@/lib/contract/borrowed-files";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { filterFiles } from "@/lib/contract/starter-changes";
import { createGraderPool } from "@/lib/grader/server/pool";
import { getDraft, submit } from "@/lib/progress";
import { claimSubmission } from "@/lib/progress/claim";
import { recordGrade } from "@/lib/progress/record";
import { readSolution } from "@/lib/site/labs";
import { typeErrors } from "@/scripts/commands/check/types";
import { root } from "@/scripts/shared/built-labs";
import { createTrustedPool } from "../helpers/trusted-pool";
import { fixture } from "./release-files";
import { expectPassed, grade } from "./released-grades";
import { type Expected, loadSite, newSqlite, openSite } from "./released-site";
import { currentCatalog, findRecutLab, openDraft, type RecutLab, recutLabs } from "./v1.2/labs";

const sandbox = createGraderPool({ size: 1 });
const trusted = createTrustedPool();
afterAll(() => Promise.all([sandbox.close(), trusted.close()]));

/** The site of 1.2 after its upgrade, as Jun. He has done none of the labs but the work queue. */
async function openAsJun() {
  const expected = fixture("v1.2", "sqlite-expected.json").toString();
  const { secrets, gradebook } = JSON.parse(expected) as Expected;
  const target = newSqlite();
  await loadSite("v1.2", target);
  const db = await openSite(target);
  const findUser = async (name: string) =>
    viewerOf(await db.user.findUniqueOrThrow({ where: { email: `${name}@example.org` } }));
  const site = { db, gradeKey: secrets.grade, catalog: currentCatalog(), examContent, ...readers };
  const teacher = { ...site, viewer: await findUser("grace"), classId: gradebook.class.id };
  await recordPublished(teacher);

  async function handIn(lab: RecutLab, files: SourceFiles): Promise<Report> {
    const input = { files: { ...lab.current.starter, ...files } };
    const { id } = await submit(db, await findUser("jun"), lab.current, input);
    const job = (await claimSubmission(db, "test/1/a/0", 3_600_000, new Date(), Infinity, { id }))!;
    const report = await grade(trusted, lab, job.files);
    await recordGrade(db, secrets.grade, job, report);
    return report;
  }

  /** A student's results for a lab and its stages, by item. */
  async function readResults(name: string, lab: RecutLab) {
    const { assignments, rows } = await getGradebook(teacher);
    const { results } = rows.find(({ student }) => student.name === name)!;
    const entries = assignments.map(({ item }, index) => {
      const { doneAt, stagesPassed } = results[index]!;
      return [item, { isDone: doneAt !== undefined, stagesPassed }] as const;
    });
    const isOfLab = (item: string) =>
      item === labItem(lab.id) || item.startsWith(stagePrefix(lab.id));
    return Object.fromEntries(entries.filter(([item]) => isOfLab(item)));
  }

  const readDraft = async (lab: RecutLab) => (await getDraft(db, await findUser("mira"), lab.id))!;
  return { handIn, readResults, readDraft };
}

describe.each(recutLabs)("the lab $id", (lab) => {
  const { solution, alternative, starter } = lab.released;

  it.each(Object.entries({ reference: solution, ...(alternative && { alternative }) }))(
    "passes the %s of 1.2 in the sandbox",
    async (_name, files) => expectPassed(await grade(sandbox, lab, files)),
  );

  it("gives a half-done draft the credit that 1.2 gave it, and lets it be finished", async () => {
    const { handIn, readResults, readDraft } = await openAsJun();
    const opened = openDraft(lab, "en", await readDraft(lab));
    await handIn(lab, opened);
    expect(await readResults("Jun", lab)).toEqual(await readResults("Mira", lab));

    const solved = filterFiles(opened, (file, text) => text === solution[file]);
    expectPassed(await handIn(lab, { ...(await readSolution(lab.current)), ...solved }));
    expect(await readResults("Jun", lab)).toEqual(await readResults("Ada", lab));
  });

  it("type-checks each file of 1.2 beside the current files", async () => {
    // The manifest has borrowed files in minified form, without their types.
    const newStarter = { ...lab.current.starter, ...showBorrowed(lab.current.borrowed, "en") };
    const newSolution = { ...newStarter, ...(await readSolution(lab.current)) };
    const variants = Object.keys(solution).flatMap((file) => [
      { name: `begun ${file}`, files: { ...newStarter, [file]: starter.en[file]! } },
      { name: `finished ${file} first`, files: { ...newStarter, [file]: solution[file]! } },
      { name: `finished ${file} and the rest`, files: { ...newSolution, [file]: solution[file]! } },
    ]);
    const declarations = readFileSync(path.join(root, "build/api/reconcile-api.d.ts"), "utf8");
    const errors = [...(await typeErrors(variants, declarations))];
    expect(errors.filter(([, found]) => found.length > 0)).toEqual([]);
  });
});

it("completes an assigned stage of 1.2 only with the parts that were split from it", async () => {
  const lab = findRecutLab("admission-chain");
  const { handIn, readResults } = await openAsJun();
  const isDone = async () => (await readResults("Jun", lab))["stage:admission-chain:chain"]?.isDone;
  const { solution } = lab.released;
  const withoutPlugin = filterFiles(solution, (file) => file !== "default_toleration_seconds.ts");

  const { tests } = await handIn(lab, withoutPlugin);
  const own = tests.filter(({ group }) => group === "chain");
  expect(new Set(own.map(({ status }) => status))).toEqual(new Set(["passed"]));
  expect(await isDone()).toBe(false);

  await handIn(lab, solution);
  expect(await isDone()).toBe(true);
});
