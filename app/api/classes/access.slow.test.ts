/** Every page, route and action of classes, for every kind of visitor. A new one fails here until it is listed. */
import { readdirSync } from "node:fs";
import path from "node:path";
import type { ReactNode } from "react";
import { renderToReadableStream } from "react-dom/server";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Handler } from "@/lib/site/json-route";
import type { Viewer } from "@/lib/auth";
import type { ClassSite } from "@/lib/classes/model/access";
import { type ActionName, actions } from "@/lib/classes/actions";
import { createCatalog } from "@/lib/classes/model/catalog";
import { answer, examOf, play, replayAll, sit } from "@/lib/classes/testing/exams";
import { startMission } from "@/lib/classes/work/missions";
import { mission, runOf, save } from "@/lib/classes/testing/missions";
import { attempt, catalogOf, enroll, hireAssistant, lab, newClass } from "@/lib/classes/testing";
import type { Database } from "@/lib/db";
import { person } from "@/lib/progress/testing";
import { onSqlite, root } from "@/tests/helpers/databases";

const current = vi.hoisted(() => {
  process.env.NEXTAUTH_URL = "https://learn.example";
  return {} as { site: ClassSite; viewer: Viewer | null };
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
  classScope: async (viewer: Viewer, classId: string) => ({ ...current.site, viewer, classId }),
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
  readWrongSolutions: async () => [],
}));
vi.mock("@/app/[locale]/progress/submissions/[id]/stored-run.client", () => ({}));
vi.mock("@/app/[locale]/progress/submissions/[id]/stored-score.client", () => ({}));
vi.mock("@/app/[locale]/classes/[id]/attempts/[attempt]/oral/sheet.client", () => ({}));
vi.mock("next/headers", () => ({ headers: async () => new Headers() }));
vi.mock("next/navigation", async (original) => ({
  ...(await original<object>()),
  useRouter: vi.fn(),
}));

/** The instructor goes last, because their changes go through. */
const everyone = [
  "guest",
  "otherStudent",
  "otherInstructor",
  "admin",
  "left",
  "classmate",
  "student",
  "assistant",
  "instructor",
] as const;
type Visitor = (typeof everyone)[number];
const signedIn = everyone.slice(1);
const members = ["classmate", "student", "assistant", "instructor"] as const;
const concerned = ["student", "assistant", "instructor"] as const;
const staff = ["assistant", "instructor"] as const;
const instructor = ["instructor"] as const;

const pages: Record<string, readonly Visitor[]> = {
  "": signedIn,
  "/join": everyone,
  "/connect": signedIn,
  "/platforms": ["admin"],
  "/[id]": members,
  "/[id]/assignments": staff,
  "/[id]/assignments/[assignment]/similarity": staff,
  "/[id]/assignments/[assignment]/regrade": staff,
  "/[id]/assignments/[assignment]/scores": staff,
  "/[id]/assignments/[assignment]/marks": staff,
  "/[id]/weights": instructor,
  "/[id]/attempts/[attempt]": concerned,
  "/[id]/attempts/[attempt]/oral": staff,
  "/[id]/compare": staff,
  "/[id]/exams/new": instructor,
  "/[id]/exams/[exam]": members,
  "/[id]/exams/[exam]/code": staff,
  "/[id]/exams/[exam]/edit": instructor,
  "/[id]/exams/[exam]/sit": staff,
  "/[id]/exams/[exam]/students/[member]": concerned,
  "/[id]/exams/[exam]/tasks/[task]": staff,
  "/[id]/help": staff,
  "/[id]/history": staff,
  "/[id]/missions/[mission]": members,
  "/[id]/extend": instructor,
  "/[id]/plan": instructor,
  "/[id]/problem-sets/new": instructor,
  "/[id]/problem-sets/[exam]": members,
  "/[id]/problem-sets/[exam]/edit": instructor,
  "/[id]/problem-sets/[exam]/sit": staff,
  "/[id]/problem-sets/[exam]/students/[member]": concerned,
  "/[id]/problem-sets/[exam]/tasks/[task]": staff,
  "/[id]/people": instructor,
  "/[id]/settings": instructor,
  "/[id]/students/[member]": concerned,
};

/** Without a code or a ticket, some are open to no one. */
const routes: Record<string, readonly Visitor[]> = {
  "POST classes": ["otherInstructor", "admin", "instructor"],
  "GET classes/agenda": signedIn,
  "GET classes/next": signedIn,
  "GET classes/calendar": signedIn,
  "GET classes/labs/[lab]": signedIn,
  "POST classes/join": [],
  "POST classes/[id]/[action]": [],
  "GET classes/[id]/attempts/[attempt]": concerned,
  "GET classes/[id]/csv": staff,
  "GET classes/[id]/exams/[exam]/csv": staff,
  "GET classes/[id]/exams/[exam]": members,
  "POST classes/[id]/exams/[exam]": members,
  // The request names the student's sitting.
  "PUT classes/[id]/exams/[exam]": ["student"],
  "DELETE classes/[id]/exams/[exam]": staff,
  // The exam is still running.
  "GET classes/[id]/exams/[exam]/review": [],
  // The classmate has started by now, and the staff have discarded their trials.
  "GET classes/[id]/exams/[exam]/tasks/[task]": ["classmate", "student"],
  "POST classes/[id]/exams/[exam]/tasks/[task]": ["classmate", "student"],
  "PUT classes/[id]/exams/[exam]/tasks/[task]": ["classmate", "student"],
  "GET classes/[id]/missions/[mission]": ["classmate", "student"],
  "POST classes/[id]/missions/[mission]": ["classmate", "student"],
  "PUT classes/[id]/missions/[mission]": ["classmate", "student"],
  "POST lti/connect": [],
  "POST lti/deep-link": [],
  "GET lti/enter": [],
  "POST lti/enter": [],
  "GET lti/jwks": everyone,
  "POST lti/launch": [],
  "GET lti/login": [],
  "POST lti/login": [],
  "GET lti/register": [],
  "POST lti/register": [],
  "POST lti/registration-link": ["admin"],
  "POST lti/platforms": ["admin"],
  "DELETE lti/platforms": ["admin"],
};

/** In an order that leaves something for the later ones to act on. */
const changes: Record<ActionName, readonly Visitor[]> = {
  adopt: [],
  update: instructor,
  "replace-code": instructor,
  copy: instructor,
  invite: instructor,
  reinstate: instructor,
  "update-member": instructor,
  "confirm-students": instructor,
  "preview-roster": instructor,
  "import-roster": instructor,
  "preview-assignments": instructor,
  assign: instructor,
  "assign-many": instructor,
  "update-assignment": instructor,
  extend: instructor,
  "extend-many": instructor,
  "extra-time": staff,
  "exam-solutions": instructor,
  "correct-entry": instructor,
  "list-questions": instructor,
  "preview-question": instructor,
  "save-exam": instructor,
  "drop-task": instructor,
  "new-room-code": instructor,
  "make-up": instructor,
  "accept-late-work": instructor,
  "accept-all-late-work": instructor,
  "accept-line": instructor,
  "task-score": instructor,
  "verify-again": instructor,
  override: instructor,
  excuse: instructor,
  "undo-adjustment": instructor,
  "add-column": instructor,
  "update-column": instructor,
  // This column lets assistants enter scores.
  mark: staff,
  "preview-marks": staff,
  "import-marks": staff,
  "undo-import": instructor,
  "set-categories": instructor,
  regrade: instructor,
  "replace-grades": instructor,
  "adopt-lab": instructor,
  "keep-stages": instructor,
  comment: concerned,
  reply: concerned,
  "read-comments": members,
  "delete-comment": instructor,
  "lms-roster": instructor,
  "lms-grades": instructor,
  "lms-replace": instructor,
  "lms-disconnect": instructor,
  unassign: instructor,
  "undo-match": instructor,
  "remove-member": instructor,
  // The student has just been removed.
  leave: ["classmate", "assistant", "instructor"],
  archive: instructor,
  delete: instructor,
};

const secret = "Confidential";

async function school(db: Database) {
  const teacher = await newClass(db);
  const other = await newClass(db);
  const openProblem = { id: "open", title: lab.title };
  current.site = { ...teacher, catalog: catalogOf({ ...lab, openProblem }) };
  const student = await enroll(teacher, { ...(await person(db)), name: secret });
  const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue" });
  const { id: otherAssignment } = await actions.assign(other, { item: "lab:queue" });
  const attemptId = await attempt(student, "2020-01-01", {}, { source: `// ${secret}` });
  const comment = { attemptId, file: "queue.ts", line: 1, text: secret };
  const { id: commentId } = await actions.comment(teacher, comment);
  const { memberId, classId } = student;
  const { id: adjustmentId } = await actions.excuse(teacher, {
    assignmentId,
    memberId,
    reason: secret,
  });
  await actions.assign(teacher, { item: `mission:${mission.id}` });
  const run = runOf((await startMission(student, mission)).seed, [secret]);
  await save(student, run);
  const { id: runId } = await db.missionRun.findFirstOrThrow();
  const exam = await examOf(teacher);
  const paper = await sit(student, exam.examId);
  const { examId: withCode } = await examOf(teacher, { needsRoomCode: true });
  const line = { mission: mission.id, cause: "selector", line: "Selector: app=shop" };
  const acceptedLines = JSON.stringify([{ ...line, shape: line.line }]);
  await db.exam.update({ where: { id: exam.examId }, data: { acceptedLines } });
  const marking = {
    name: "Oral",
    rubric: [{ name: "Explains", points: 5 }],
    assistantsMayMark: true,
    marks: [{ name: "Explains", points: 5, score: 4 }],
  };
  const { id: columnId } = await actions["add-column"](teacher, marking);
  await actions.mark(teacher, { ...marking, assignmentId: columnId, memberId, comment: secret });
  const imported = { assignmentId: columnId, file: btoa("Name,Score\nImported,1") };
  await actions.invite(teacher, { name: "Imported", role: "student" });
  const { digest } = await actions["preview-marks"](teacher, imported);
  await actions["import-marks"](teacher, { ...imported, digest });
  const { id: changeId } = await db.classChange.findFirstOrThrow({
    where: { kind: "import-marks" },
  });
  const left = await enroll(teacher);
  await actions.leave(left, {});
  await db.classMember.update({ where: { id: left.memberId }, data: { isUnconfirmed: true } });
  const viewers = {
    guest: null,
    otherStudent: (await enroll(other)).viewer,
    otherInstructor: other.viewer,
    admin: await person(db, "admin"),
    left: left.viewer,
    classmate: (await enroll(teacher)).viewer,
    student: student.viewer,
    assistant: (await hireAssistant(teacher)).viewer,
    instructor: teacher.viewer,
  };
  const ids = {
    locale: "en",
    id: classId,
    member: memberId,
    attempt: attemptId,
    assignment: assignmentId,
    lab: "queue",
    mission: mission.id,
    exam: exam.examId,
    task: exam.taskIds[0],
    action: "constructor",
  };
  /** Valid for every route, so that only access decides. */
  const fields = {
    ...comment,
    ...marking,
    categories: [{ name: "Labs", weight: 100, kinds: ["lab"] }],
    ...run,
    runId,
    minutes: 0,
    examId: exam.examId,
    taskId: exam.taskIds[0],
    sittingId: paper.standing.sittingId,
    dropped: true,
    replaced: true,
    assignmentId,
    memberId,
    commentId,
    adjustmentId,
    assignments: [{ item: "lab:other" }],
    assignmentIds: [assignmentId],
    memberIds: [memberId],
    decisions: [{ memberId: left.memberId, entryId: left.memberId }],
    mode: "remove",
    score: 1,
    reason: "Reason",
    classId,
    id: "guess",
    code: "guess",
    ticket: "guess",
    name: "Name",
    timeZone: "UTC",
    role: "student",
    item: "lesson:intro",
    due: "",
    archived: true,
  };

  async function page(name: string, params = {}): Promise<Response> {
    const { default: render } = (await import(
      path.join(root, `app/[locale]/classes${name}/page.tsx`)
    )) as { default: (props: object) => Promise<ReactNode> };
    try {
      const tree = await render({
        params: {
          ...ids,
          ...(name.endsWith("/marks") && { assignment: columnId }),
          ...(name.endsWith("/code") && { exam: withCode }),
          ...params,
        },
        searchParams: { a: attemptId, b: attemptId },
      });
      return new Response(await renderToReadableStream(tree));
    } catch (error) {
      // A student who opens the staff's trial is sent to their own exam.
      const refusal = /;404$|;\/en\/sign-in|\/exams\/\w+;/;
      if (!refusal.test((error as { digest?: string }).digest ?? "")) throw error;
      return new Response(null, { status: 404 });
    }
  }

  async function route(name: string, params = {}, body = {}): Promise<Response> {
    const [method = "", folder = ""] = name.split(" ");
    const request = new Request("https://learn.example/", {
      method,
      headers: { "content-type": "application/json" },
      ...(method !== "GET" && { body: JSON.stringify({ ...fields, ...body }) }),
    });
    const handler = (await handlersOf(folder))[method] as Handler;
    return handler(request, { params: Promise.resolve({ ...ids, ...params }) });
  }

  /** The actions that need other fields than those above. */
  const ownFields: Record<string, object> = {
    "preview-question": { source: "remainder" },
    "save-exam": exam.settings,
    "make-up": { assignmentId: exam.assignmentId, opens: "" },
    "accept-late-work": { assignmentId: exam.assignmentId },
    "task-score": { assignmentId: exam.assignmentId, score: "" },
    "accept-line": line,
    "extra-time": { assignmentId: exam.assignmentId },
    "exam-solutions": { solutions: "withheld" },
    "correct-entry": { source: "outage", correction: "full-credit" },
    "update-column": { assignmentId: columnId, name: marking.name },
    mark: { assignmentId: columnId },
    "preview-marks": { assignmentId: columnId, file: btoa("Ada,1") },
    "import-marks": { assignmentId: columnId, file: btoa("Ada,1"), digest: "" },
    "lms-replace": { courseId: "none", digest: "" },
    "undo-import": { assignmentId: columnId, changeId },
    "undo-match": { memberId: (await enroll(teacher)).memberId },
  };

  const act = (action: string, params = {}, body = {}) =>
    route(
      "POST classes/[id]/[action]",
      { ...params, action },
      action.endsWith("-roster")
        ? { file: btoa("new@example.org") }
        : { ...ownFields[action], ...body },
    );

  /** Who gets in. Whatever the others get, it says nothing about the student. */
  async function admitted(ask: () => Promise<Response>): Promise<Visitor[]> {
    const found: Visitor[] = [];
    for (const visitor of everyone) {
      current.viewer = viewers[visitor];
      const response = await ask();
      const text = await response.text();
      expect([400, 500], text).not.toContain(response.status);
      if (![401, 403, 404].includes(response.status)) found.push(visitor);
      if (!concerned.some((each) => each === visitor)) expect(text).not.toContain(secret);
    }
    return found;
  }

  return { page, route, act, admitted, student, other, otherAssignment, runId, exam, paper };
}

const handlersOf = (folder: string) =>
  import(path.join(root, "app/api", folder, "route.ts")) as Promise<Record<string, Handler>>;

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
  for (const action of Object.keys(changes)) found[action] = await admitted(() => act(action));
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
