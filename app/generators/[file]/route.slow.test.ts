import { afterEach, expect, it, vi } from "vitest";
import { actions } from "@/lib/classes/actions";
import { enroll, newClass } from "@/lib/classes/testing";
import { examOf, sit } from "@/lib/classes/testing/exams";
import type { ReferencePolicy } from "@/lib/config/references";
import { offeredGenerators } from "@/lib/site/generators";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { GET } from "./route";

const site = vi.hoisted(() => ({ policy: "always" as ReferencePolicy }));

// The second generator runs on the reference of the course's own lab "queue".
vi.mock("@/lib/content", () => ({
  getCourse: async () => ({ references: site.policy }),
  getGenerators: async () => [
    { id: "built-in", lesson: "etcd", section: "watch", ownReferences: [] },
    { id: "own", lesson: "mine", section: "idea", ownReferences: ["queue"] },
    { id: "for-exams", lesson: "mine", section: "idea", ownReferences: [], examOnly: true },
  ],
  getGeneratorScript: async (id: string) => JSON.stringify(`the script of ${id}`),
}));
vi.mock("@/lib/site/classes", async () => {
  const { siteOf } = await import("@/lib/classes/testing");
  const { database } = await import("@/lib/db");
  return { classSite: async () => ({ ...siteOf(database()), references: site.policy }) };
});
vi.mock("@/lib/site/catalog", () => ({ getCatalog: async () => ({ labs: new Map() }) }));

const databases = onSqlite();

afterEach(() => {
  site.policy = "always";
  globalThis.reconcileStaticSite = undefined;
});

it.each([
  ["always", ["built-in", "own"]],
  ["after-pass", ["built-in"]],
  ["never", ["built-in"]],
] as const)("with the policy %s, it offers and serves only %j", async (policy, ids) => {
  const db = await databases.fresh();
  site.policy = policy;
  expect((await offeredGenerators()).map(({ id }) => id)).toEqual(ids);
  const served = [];
  for (const id of ["built-in", "own", "for-exams", "unknown"]) {
    const { status, body } = await callRoute(db, GET, { params: { file: `${id}.js` } });
    if (status !== 404) served.push(body);
  }
  expect(served).toEqual(ids.map((id) => `the script of ${id}`));
});

it("refuses a script with a reference that a class withholds", async () => {
  const db = await databases.fresh();
  const teacher = await newClass(db);
  const ada = await enroll(teacher);
  await actions.assign(teacher, { item: "lab:queue", withholdReference: true });
  const get = (file: string, viewer?: typeof ada.viewer) =>
    callRoute(db, GET, { params: { file }, viewer });
  expect((await get("own.js", ada.viewer)).body).toMatchObject({ hold: "assigned" });
  expect((await get("own.js")).body).toMatchObject({ hold: "assigned" });
  expect((await get("own.js", teacher.viewer)).status).toBe(200);
  expect((await get("built-in.js", ada.viewer)).status).toBe(200);
});

it("refuses every script while an exam asks a question of any of them", async () => {
  const db = await databases.fresh();
  const teacher = await newClass(db);
  const { examId } = await examOf(teacher, {
    tasks: [{ kind: "question", points: 5, pool: ["remainder"] }],
  });
  await sit(await enroll(teacher), examId);
  const ask = () => callRoute(db, GET, { params: { file: "built-in.js" } });
  await db.examTask.updateMany({ data: { pool: JSON.stringify(["for-exams"]) } });
  expect((await ask()).status).toBe(200);
  await db.examTask.updateMany({ data: { pool: JSON.stringify(["own"]) } });
  expect(await ask()).toMatchObject({ status: 403, body: { hold: "exam-running" } });
});

it("names the scripts to the exporter, with URLs that are relative to the page", async () => {
  const exported: string[] = [];
  globalThis.reconcileStaticSite = { root: "../../", onPath: (path) => exported.push(path) };
  site.policy = "never";
  expect(await offeredGenerators()).toEqual([
    { id: "built-in", lesson: "etcd", section: "watch", script: "../../generators/built-in.js" },
  ]);
  expect(exported).toEqual(["/generators/built-in.js"]);
});
