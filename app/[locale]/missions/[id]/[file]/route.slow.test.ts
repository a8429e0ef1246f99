import { expect, it, onTestFinished, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import { actions } from "@/lib/classes/actions";
import { saveAnswers } from "@/lib/classes/work/sitting";
import { examOf, sit } from "@/lib/classes/testing/exams";
import { enroll, newClass } from "@/lib/classes/testing";
import type { Database } from "@/lib/db";
import { guarded } from "@/lib/site/json-route";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { GET } from "./route";

vi.mock("@/lib/content", () => ({
  getLanguages: async () => ["en"],
  getCourse: async () => ({}),
  getAllMissions: async () => [
    { id: "outage", kind: "mission", examOnly: true },
    { id: "leak", kind: "mission" },
    { id: "try-pods", kind: "try-it" },
  ],
  getMissionPart: async () => ({ ok: true, value: {} }),
}));
vi.mock("@/lib/site/classes", async () => {
  const { siteOf } = await import("@/lib/classes/testing");
  const { database } = await import("@/lib/db");
  return { classSite: async () => siteOf(database()) };
});

const databases = onSqlite();

async function statusOf(db: Database, viewer: Viewer | undefined, id: string, part = "mission") {
  const params = Promise.resolve({ locale: "en", id, file: `${part}.json` });
  const route = guarded(async ({ url, headers }) => ({
    status: (await GET(new Request(url, { headers }), { params })).status,
  }));
  return (await callRoute(db, route, { viewer })).body.status;
}

async function school() {
  const db = await databases.fresh();
  const teacher = await newClass(db);
  const student = await enroll(teacher);
  const classmate = await enroll(teacher);
  const tasks = [{ kind: "mission", points: 10, pool: ["outage"] }];
  const { examId } = await examOf(teacher, { tasks });
  const { standing } = await sit(student, examId);
  const handIn = () =>
    saveAnswers(student, examId, { sittingId: standing.sittingId!, answers: [], handIn: true });
  return { db, teacher, student, classmate, handIn };
}

it("sends no mission to a student whose clock is running, but lets a guest play", async () => {
  const { db, student, classmate, handIn } = await school();
  expect(await statusOf(db, student.viewer, "leak")).toBe(403);
  expect(await statusOf(db, student.viewer, "outage")).toBe(403);
  expect(await statusOf(db, undefined, "leak")).toBe(200);
  expect(await statusOf(db, undefined, "leak", "answer")).toBe(403);
  expect(await statusOf(db, student.viewer, "try-pods")).toBe(200);
  expect(await statusOf(db, classmate.viewer, "leak")).toBe(200);
  await handIn();
  expect(await statusOf(db, student.viewer, "leak")).toBe(200);
});

it("sends a mission for exams only to the staff and, with the solutions, to those who have drawn it", async () => {
  const { db, teacher, student, classmate, handIn } = await school();
  await handIn();
  const assistant = await enroll(teacher);
  await db.classMember.update({ where: { id: assistant.memberId }, data: { role: "assistant" } });
  for (const { viewer } of [teacher, assistant])
    expect(await statusOf(db, viewer, "outage")).toBe(200);
  for (const viewer of [student.viewer, classmate.viewer, undefined]) {
    for (const part of ["mission", "hints", "answer"])
      expect(await statusOf(db, viewer, "outage", part)).toBe(404);
  }
  await db.assignment.updateMany({ data: { dueAt: new Date(0) } });
  // The classmate has missed the exam, so the solutions wait until they are released.
  expect(await statusOf(db, student.viewer, "outage")).toBe(404);
  await db.exam.updateMany({ data: { solutions: "after-close" } });
  expect(await statusOf(db, student.viewer, "outage")).toBe(200);
  expect(await statusOf(db, classmate.viewer, "outage")).toBe(404);

  const item = { id: "mission:outage", title: { en: "", zh: "" }, points: 5, examOnly: true };
  const catalog = { ...teacher.catalog, items: new Map([[item.id, item]]) };
  await expect(actions.assign({ ...teacher, catalog }, { item: item.id })).rejects.toMatchObject({
    code: "not-found",
  });
});

it("gives the static export no file of a mission for exams only", async () => {
  vi.stubGlobal("reconcileStaticSite", { root: "./" });
  onTestFinished(() => void vi.unstubAllGlobals());
  async function exported(id: string): Promise<number> {
    const params = Promise.resolve({ locale: "en", id, file: "mission.json" });
    return (await GET(new Request("http://localhost/"), { params })).status;
  }
  expect([await exported("leak"), await exported("outage")]).toEqual([200, 404]);
});
