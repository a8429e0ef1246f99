/** Every page, route and action of classes, for every kind of visitor. A new one fails here until tests/class-access/rules.ts lists it. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { createCatalog } from "@/lib/classes/model/catalog";
import { attempt } from "@/lib/classes/testing";
import { answer, play, replayAll } from "@/lib/classes/testing/exams";
import type { Database } from "@/lib/db";
import { changes, concerned, pages, routes } from "@/tests/class-access/rules";
import { type Current, handlersOf, openSchool, secret } from "@/tests/class-access/school";
import { onSqlite, root } from "@/tests/helpers/databases";

const current = vi.hoisted(() => {
  process.env.NEXTAUTH_URL = "https://learn.example";
  return {} as Current;
});
vi.mock("@/lib/auth", () => ({
  getViewer: async () => current.viewer,
  viewerOfRequest: async () => current.viewer,
  clientAddress: () => "test",
  countHere: () => undefined,
}));
vi.mock("@/lib/db", async (original) => ({
  ...(await original<object>()),
  database: () => current.site.db,
}));
vi.mock("@/lib/site/classes", async (original) => ({
  ...(await original<object>()),
  classSite: async () => current.site,
  classScope: async (viewer: Current["viewer"], classId: string) => ({
    ...current.site,
    viewer,
    classId,
  }),
}));
vi.mock("@/lib/site/startup", () => ({ serverReady: vi.fn(), wakeQueue: vi.fn() }));
vi.mock("@/lib/content", async () => {
  const { mission } = await import("@/lib/classes/testing/missions");
  return {
    getCourse: async () => ({ modules: [], tracks: [] }),
    readyLessons: () => [],
    defaultPath: () => [],
    labIdsOf: () => [],
    courseHas: () => ({ labs: true, missions: true }),
    getMissions: async () => [mission],
    getAllMissions: async () => [mission],
    getMissionPart: async () => ({ ok: true, value: mission }),
  };
});
vi.mock("@/app/[locale]/labs/cluster/assigned", () => ({
  AssignedMission: () => null,
  RunReplay: () => null,
}));
vi.mock("@/app/[locale]/labs/cluster/exam.client", () => ({ ExamClient: () => null }));
vi.mock("@/app/[locale]/labs/cluster/setup.server", () => ({ clusterSetup: async () => ({}) }));
vi.mock("@/lib/site/labs", () => ({
  findLab: async () => null,
  findOfferedLab: async () => null,
  readWrongSolutions: async () => [],
}));
vi.mock("@/app/[locale]/progress/submissions/[id]/stored-run.client", () => ({}));
vi.mock("@/app/[locale]/progress/submissions/[id]/stored-score.client", () => ({}));
vi.mock("@/app/[locale]/classes/[id]/attempts/[attempt]/oral/sheet.client", () => ({}));
vi.mock("@/app/[locale]/progress/submissions/[id]/own-submission", () => ({
  SubmissionActions: () => null,
  SubmissionNotices: () => null,
}));
vi.mock("@/app/[locale]/labs/[lab]/copy/lab-copy", () => ({
  renderLabCopy: async (_viewer: unknown, _locale: string, { files }: { files: object }) =>
    JSON.stringify(files),
}));
vi.mock("next/headers", () => ({ headers: async () => new Headers() }));
vi.mock("next/navigation", async (original) => ({
  ...(await original<object>()),
  useRouter: vi.fn(),
}));

const school = (db: Database) => openSchool(db, current);

const foldersWith = (file: string, below: string) =>
  readdirSync(path.join(root, below), { recursive: true, encoding: "utf8" })
    .filter((each) => path.basename(each) === file)
    .map((each) => `/${each.replaceAll("\\", "/")}`.slice(0, -file.length - 1));

const databases = onSqlite();

it("shows each page to the right people", async () => {
  const { page, admitted, runId } = await school(await databases.fresh());
  const found: typeof pages = {};
  for (const name of foldersWith("page.tsx", "app/[locale]/classes"))
    found[name] = await admitted(() => page(name));
  expect(found).toEqual(pages);
  expect(await admitted(() => page("/[id]/attempts/[attempt]", { attempt: runId }))).toEqual(
    concerned,
  );
  expect(await (await page("/[id]")).text()).toContain(secret);
});

it("shows each page after the assigned lab has left the course", async () => {
  const { page, admitted } = await school(await databases.fresh());
  current.site = { ...current.site, catalog: createCatalog([]) };
  const needTheLab = /similarity|regrade|scores|compare/;
  for (const [name, visitors] of Object.entries(pages))
    expect(await admitted(() => page(name)), name).toEqual(needTheLab.test(name) ? [] : visitors);
  const assignments = await (await page("/[id]/assignments")).text();
  expect(assignments).toContain("No longer in the course");
  expect(assignments).not.toContain("/en/labs/queue");
});

it("opens each route and action to the right people", async () => {
  const { route, act, admitted } = await school(await databases.fresh());
  const found: typeof routes = {};
  for (const top of ["classes", "lti"]) {
    for (const folder of foldersWith("route.ts", `app/api/${top}`)) {
      for (const method of Object.keys(await handlersOf(top + folder))) {
        const name = `${method} ${top}${folder}`;
        found[name] = await admitted(() => route(name));
      }
    }
  }
  for (const action of Object.keys(changes)) {
    // Students cannot write to the staff during an exam.
    if (action === "comment")
      await current.site.db.examSitting.updateMany({ data: { handedInAt: new Date() } });
    found[action] = await admitted(() => act(action));
  }
  expect(found).toEqual({ ...routes, ...changes });
});

it("tells a student nothing about their answers until the exam has closed", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const db = await databases.fresh();
  const { page, route, admitted, student, exam, paper } = await school(db);
  await play(student, exam.examId, paper.tasks[0], ["fix", "diagnose"], { isFinished: true });
  await answer(student, exam.examId, paper, 2, false);
  const run = await db.missionRun.findFirstOrThrow({
    where: { draw: { sittingId: { not: null } } },
  });
  await db.lineComment.updateMany({ data: { text: "Reply during the exam" } });
  const reads = Object.keys(routes).filter((name) => /^GET classes|^POST.*\[exam\]/.test(name));
  async function everything(): Promise<string> {
    current.viewer = student.viewer;
    const responses = [];
    for (const name of Object.keys(pages)) responses.push(await page(name));
    for (const name of reads) responses.push(await route(name));
    for (const attempt of [run.id, run.submissionId]) {
      responses.push(
        await page("/[id]/attempts/[attempt]", { attempt }),
        await route("GET classes/[id]/attempts/[attempt]", { attempt }),
      );
    }
    return (await Promise.all(responses.map((each) => each.text()))).join("\n");
  }
  const before = await everything();
  expect(before).not.toContain("Reply during the exam");
  expect((await route("GET account/export")).status).toBe(403);
  // Mission titles, solutions, generators, and the missions that only the pools have.
  expect(before).not.toMatch(/The secret|remainder|modulo|\bleak\b|\bdrift\b/);
  // The replay accepts the diagnosis, and the student's option becomes the right one.
  await replayAll(db);
  const { answer: chosen } = await db.draw.findFirstOrThrow({
    where: { answer: { not: null } },
  });
  const solution = JSON.stringify({ answer: chosen, reasons: {} });
  await db.draw.updateMany({ where: { question: { not: null } }, data: { solution, seed: 1 } });
  expect(await everything()).toBe(before);

  vi.advanceTimersByTime(2 * 60 * 60_000);
  const review = () => route("GET classes/[id]/exams/[exam]/review");
  expect(await admitted(review), "while a classmate has missed it").toEqual([]);
  await db.exam.update({ where: { id: exam.examId }, data: { solutions: "after-close" } });
  expect(await admitted(review)).toEqual(["student"]);
  expect(await everything()).toMatch(/"score":26.*The secret/);
  const replay = () => page("/[id]/attempts/[attempt]", { attempt: run.id });
  expect(await admitted(replay)).toEqual(concerned);
  expect(await admitted(() => page("/[id]/questions/[question]"))).toEqual(concerned);
  // The exam has closed, but the staff can still start a trial.
  await admitted(() => route("POST classes/[id]/exams/[exam]"));
  const task = () => route("GET classes/[id]/exams/[exam]/tasks/[task]");
  expect(await admitted(task)).toEqual(concerned);
});

it("finds nothing by ids from another class, or from a lab that was not assigned", async () => {
  const { page, route, act, admitted, student, other, otherAssignment } = await school(
    await databases.fresh(),
  );
  const viaOther = { id: other.classId };
  const unassigned = { attempt: await attempt(student, "2020-01-01", {}, { labId: "other" }) };
  const guesses = [
    ...Object.keys(pages)
      .filter((name) => /\].*\[|compare/.test(name))
      .map((name) => () => page(name, viaOther)),
    ...[
      "update-member",
      "remove-member",
      "update-assignment",
      "unassign",
      "extend",
      "extend-many",
      "extra-time",
      "save-exam",
      "drop-task",
      "exam-solutions",
      "correct-entry",
      "new-room-code",
      "make-up",
      "accept-late-work",
      "verify-again",
      "reinstate",
      "reply",
      "override",
      "excuse",
      "undo-adjustment",
      "update-column",
      "mark",
      "preview-marks",
      "import-marks",
      "undo-import",
      "regrade",
      "replace-grades",
      "comment",
      "delete-comment",
      "answer-together",
      "claim",
      "close",
      "update-note",
      "delete-note",
    ].map((action) => () => act(action, viaOther)),
    () => act("extend", viaOther, { assignmentId: otherAssignment }),
    () => act("extend-many", viaOther, { assignmentIds: [otherAssignment] }),
    () => act("override", viaOther, { assignmentId: otherAssignment }),
    ...Object.keys(routes)
      .filter((name) => name.includes("[exam]"))
      .map((name) => () => route(name, viaOther)),
    () => route("GET classes/[id]/attempts/[attempt]", viaOther),
    () => route("GET classes/[id]/attempts/[attempt]", unassigned),
  ];
  for (const [index, guess] of guesses.entries())
    expect(await admitted(guess), `guess ${index}`).toEqual([]);
});
