import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, it, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import { actions } from "@/lib/classes/actions";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { attempt, catalogOf, enroll, lab, newClass } from "@/lib/classes/testing";
import type { ReferencePolicy } from "@/lib/config/references";
import { Problem } from "@/lib/i18n/problem";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { GET as exported } from "../solution.json/route";
import { GET } from "./route";

const site = vi.hoisted(() => ({ policy: "always" as ReferencePolicy, isStatic: false }));
vi.mock("@/lib/site/reference-policy", () => ({ referencePolicy: async () => site.policy }));
vi.mock("@/lib/browser/site-url", async (original) => ({
  ...(await original<object>()),
  isStaticSite: () => site.isStatic,
}));

const databases = onSqlite();
const id = "workqueue";
const source = (file: string) => readFileSync(`labs/${id}/${file}`, "utf8");
const everything = {
  status: 200,
  body: {
    files: expect.objectContaining({ "queue.ts": source("solution/queue.ts") }),
    alternative: expect.objectContaining({ "queue.ts": source("alternative/queue.ts") }),
    tradeOffs: expect.objectContaining({ question: expect.stringContaining("one timer") }),
  },
};
const refusal = (code: Problem["code"]) => {
  const { status, text } = new Problem(code);
  return { status, body: { code, message: text } };
};

beforeEach(() => void Object.assign(site, { policy: "always", isStatic: false }));

async function setUp() {
  const db = await databases.fresh();
  const teacher = { ...(await newClass(db)), catalog: catalogOf({ ...lab, id }) };
  const ada = await enroll(teacher);
  const open = (viewer?: Viewer, params = {}) =>
    callRoute(db, GET, { ...(viewer && { viewer }), params: { locale: "en", lab: id, ...params } });
  const pass = (student = ada) => attempt(student, "2020-01-01", {}, { labId: id });
  return { db, teacher, ada, open, pass };
}

describe("the second solution and the trade-offs", () => {
  it("come with the reference, in the reader's language", async () => {
    const { open } = await setUp();
    expect(await open()).toEqual(everything);
    expect((await open(undefined, { locale: "zh" })).body).toMatchObject({
      // The cluster applies patches to these files, so their comments stay in English.
      files: everything.body.files,
      translated: { "queue.ts": expect.stringMatching(/\p{Script=Han}/u) },
      tradeOffs: { question: expect.stringContaining("定时器") },
    });
    const { body } = await open(undefined, { lab: "metering" });
    expect(Object.keys(body)).toEqual(["files", "tradeOffs"]);
  });

  it("follow the host's policy", async () => {
    const { teacher, ada, open, pass } = await setUp();
    site.policy = "after-pass";
    expect(await open()).toEqual(refusal("reference-after-pass"));
    expect(await open(ada.viewer)).toEqual(refusal("reference-after-pass"));
    await pass();
    expect(await open(ada.viewer)).toEqual(everything);
    site.policy = "never";
    expect(await open(ada.viewer)).toEqual(refusal("reference-never"));
    expect(await open(teacher.viewer)).toEqual(everything);
  });

  it("stay withheld by a class after a pass, and no view is recorded", async () => {
    const { db, teacher, ada, open, pass } = await setUp();
    await actions.assign(teacher, { item: `lab:${id}`, due: "2099-03-01T23:59" });
    await pass();
    expect((await open(ada.viewer)).body).toMatchObject({ code: "reference-withheld" });
    expect(await open()).toEqual(refusal("reference-sign-in"));
    expect(await db.referenceView.count()).toBe(0);
  });

  it("are refused with the date of the last section, or of the student's extension", async () => {
    const { db, teacher, ada, open } = await setUp();
    const { memberId } = ada;
    const bo = await enroll(teacher);
    await db.classMember.update({ where: { id: memberId }, data: { section: "A" } });
    await db.classMember.update({ where: { id: bo.memberId }, data: { section: "B" } });
    const terms = { item: `lab:${id}`, withholdReference: true };
    const own = await actions.assign(teacher, { ...terms, section: "A", due: "2020-03-01T23:59" });
    await actions.assign(teacher, { ...terms, section: "B", due: "2099-03-04T01:00" });
    const read = async (viewer: Viewer) => JSON.stringify((await open(viewer)).body);
    expect(await read(ada.viewer)).toMatch(/Mar 4, 2099, 1:00.AM \(Asia\/Shanghai\)/);

    const dueAt = new Date("2099-03-09");
    await db.extension.create({ data: { assignmentId: own.id, memberId, dueAt } });
    expect(await read(ada.viewer)).toContain("Mar 9, 2099");
    expect(await read(bo.viewer)).toContain("Mar 4, 2099");
  });

  it("are not flagged for a student whose assigned mission needs them", async () => {
    const { db, teacher, ada, open } = await setUp();
    const { id: assigned } = await actions.assign(teacher, { item: "mission:bug-hunt" });
    const change = (data: object) => db.assignment.update({ where: { id: assigned }, data });
    await change({ item: "mission:scaling-ignored" });
    expect(await open(ada.viewer)).toEqual(everything);
    expect(await db.referenceView.count()).toBe(0);

    await change({ section: "another" });
    await open(ada.viewer);
    expect(await db.referenceView.count()).toBe(1);
  });

  it("are flagged in the gradebook only if they were opened before a verified pass", async () => {
    const { teacher, ada, open, pass } = await setUp();
    const bo = await enroll(teacher);
    await actions.assign(teacher, { item: `lab:${id}`, withholdReference: false });
    await pass(ada);
    await open(ada.viewer);
    await open(bo.viewer);
    const { rows } = await getGradebook(teacher);
    const isFlagged = ({ memberId }: typeof ada) =>
      rows.find(({ student }) => student.id === memberId)?.results[0]?.openedReference;
    expect([isFlagged(ada), isFlagged(bo)]).toEqual([false, true]);
  });

  it("are in an export only if the policy is `always`", async () => {
    const db = await databases.fresh();
    const read = () => callRoute(db, exported, { params: { locale: "en", lab: id } });
    expect((await read()).status).toBe(404);
    site.isStatic = true;
    expect(await read()).toEqual(everything);
    for (const policy of ["after-pass", "never"] as const) {
      site.policy = policy;
      expect((await read()).body).toEqual({ message: new Problem("reference-never").text });
    }
  });
});
