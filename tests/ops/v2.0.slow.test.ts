/**
 * `v2.0/` holds two sites, a work file and a browser's records, written by the
 * built site of commit 25713b728. Its graders made every verdict. Never regenerate these files:
 * every release has to open exactly these.
 *
 * Each site has a class in mid-term, with the sections Mon and Wed. All of its labs and missions
 * withhold their solutions:
 *
 * - The control loop was due on a date for each section, and "Connection refused" for everybody.
 * - The work queue is past due too, but Mira has an extension until 2099.
 * - The informer is due in 2099, on a date for each section, and so is the mission on pods.
 * - A problem set and an exam have closed, and the exam's solutions are released.
 *
 * Ada, Mira and Lei joined with invitations. Lei has passed nothing, has not handed in his paper,
 * and has read the control loop's solution. Cy joined with the code before there were sections, and
 * has none. Jun joined with the code, and was matched with his roster entry, which had a mark. Cy and
 * Omar are unconfirmed, Rui has been removed, and 王芳 has not joined. Eve's account is in no class.
 */
import { expect, it, vi } from "vitest";
import { actions } from "@/lib/classes/actions";
import type { Scope } from "@/lib/classes/model/access";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { expectSameReports, type Report } from "./released-report";
import { describeRelease, expectWorkFile, totalsOf } from "./released-site";
import { listOpenSolutions } from "./released-solutions";
import { expectAnswers, findUser, type ReportedWithAnswers } from "./released-term";

// The routes check signatures with the sites' own key.
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");

const loop = "lab:reconcile-loop";
const queue = "lab:workqueue";
const informer = "lab:informer";
const unassigned = "lab:rbac";
const pastMission = "mission:connection-refused";
const futureMission = "mission:pods-come-back";
const items = [loop, queue, informer, unassigned, pastMission, futureMission];

const openToAll = [loop, unassigned, pastMission];
const openToClass = [loop, queue, unassigned, pastMission];

/** The solutions that 2.0 gave to each person. */
const openSolutions = {
  guest: openToAll,
  eve: openToAll,
  rui: openToAll,
  mira: openToAll,
  ada: openToClass,
  jun: openToClass,
  lei: openToClass,
  cy: openToClass,
  omar: openToClass,
  grace: items,
};

async function expectSameSolutions(teacher: Scope): Promise<void> {
  const open: Record<string, string[]> = {};
  for (const name of Object.keys(openSolutions)) {
    const viewer = name === "guest" ? undefined : await findUser(teacher, `${name}@example.org`);
    open[name] = await listOpenSolutions(teacher.db, viewer, items);
  }
  expect(open).toEqual(openSolutions);
}

/** The mark stays with the roster entry, and the work with the account. */
async function expectMatchUndone(teacher: Scope): Promise<void> {
  const jun = await findUser(teacher, "jun@example.org");
  const before = (await getGradebook(teacher)).rows.find((row) => row.student.userId === jun.id)!;
  await actions["undo-match"](teacher, { memberId: before.student.id });

  const { rows } = await getGradebook(teacher);
  const entry = rows.find(({ student }) => student.id === before.student.id);
  const account = rows.find(({ student }) => student.userId === jun.id);
  expect(entry).toMatchObject({ student: { name: "Jun", userId: null }, total: 7 });
  expect(account?.total).toBeCloseTo(before.total - 7);
}

/**
 * 2.0 gave Cy no work that has a date for each section. The informer, in the last column, is not yet
 * due, so an upgrade may give it to him. All of his other cells, and his total, have to stay.
 */
function allowingCysInformer(report: Report): Report {
  const [cy, ...others] = report.gradebook.rows;
  const anyCell = { asymmetricMatch: () => true } as never;
  const rows = [{ ...cy!, results: cy!.results.with(-1, anyCell) }, ...others];
  const [before = "", after = ""] = report.csv["full"]!.split(/,,,\r\n(?=Ada,)/);
  const full = expect.toSatisfy(
    (text: string) => text.startsWith(before) && text.endsWith(after),
  ) as string;
  return { ...report, gradebook: { ...report.gradebook, rows }, csv: { ...report.csv, full } };
}

async function expectScores(teacher: Scope, reported: ReportedWithAnswers): Promise<void> {
  const during = allowingCysInformer(reported.during);
  const after = allowingCysInformer(reported.after);
  const gradebook = await expectSameReports(teacher, { ...reported, during, after });
  // Each site drew its own questions, so their totals differ.
  expect(totalsOf(gradebook)).toEqual(totalsOf(reported.gradebook));
  await expectAnswers(teacher, reported);
  await expectSameSolutions(teacher);
  await expectMatchUndone(teacher);
}

describeRelease({ folder: "v2.0", given: expect.any(String), expectScores });

it("reads the work file", () => expectWorkFile("v2.0"));
