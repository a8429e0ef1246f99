import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, it, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import { actions } from "@/lib/classes/actions";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { attempt, catalogOf, enroll, lab, newClass, reportWith } from "@/lib/classes/testing";
import type { ReferencePolicy } from "@/lib/config/references";
import { secrets } from "@/lib/config";
import { en as words } from "@/lib/i18n/messages/withheld";
import { claimSubmission } from "@/lib/progress/claim";
import { submit } from "@/lib/progress";
import { recordGrade } from "@/lib/progress/record";
import { getCatalog } from "@/lib/site/catalog";
import { requireLab } from "@/lib/site/require-lab";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { GET as exported } from "../solution.json/route";
import { GET } from "./route";

const site = vi.hoisted(() => ({
  policy: "always" as ReferencePolicy,
  heldLabs: [] as string[],
  isStatic: false,
}));
vi.mock("@/lib/site/reference-policy", () => ({
  loadSitePolicy: async () => ({ references: site.policy, heldLabs: new Set(site.heldLabs) }),
}));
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
    bugs: { "workqueue/never-processed": [expect.objectContaining({ file: "queue.ts" })] },
    tradeOffs: expect.objectContaining({ question: expect.stringContaining("one timer") }),
    stageStarts: expect.any(Object),
  },
};
const refusal = (hold: string, text: string) => ({
  status: 403,
  body: { code: "withheld", hold, message: expect.objectContaining({ en: text }) },
});

beforeEach(() => void Object.assign(site, { policy: "always", heldLabs: [], isStatic: false }));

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
    expect(Object.keys(body)).toEqual(["files", "stageStarts", "tradeOffs"]);
  });

  it("follow the host's policy", async () => {
    const { teacher, ada, open, pass } = await setUp();
    site.policy = "after-pass";
    expect(await open()).toEqual(refusal("after-pass", words.signIn(words.lab.afterPass)));
    expect(await open(ada.viewer)).toEqual(refusal("after-pass", words.lab.afterPass));
    await pass();
    expect(await open(ada.viewer)).toEqual(everything);
    site.policy = "never";
    expect(await open(ada.viewer)).toEqual(refusal("never", words.lab.never));
    expect(await open(teacher.viewer)).toEqual(everything);
  });

  it("are refused with what will open them, and neither that nor a check is a view", async () => {
    const { db, teacher, ada, open } = await setUp();
    const check = () =>
      callRoute(db, GET, {
        viewer: ada.viewer,
        params: { locale: "en", lab: id },
        search: "?check",
      });
    expect(await check()).toEqual({ status: 200, body: { isWhole: true } });
    await actions.assign(teacher, { item: `lab:${id}`, due: "2020-03-01T23:59" });
    expect(await check()).toEqual(refusal("assigned", words.lab.ownClass));
    expect(await open(ada.viewer)).toEqual(refusal("assigned", words.lab.ownClass));
    expect(await open()).toEqual(refusal("assigned", words.signIn(words.lab.otherClass)));
    expect(await db.referenceView.count()).toBe(0);
  });

  it("are left out while another part of the lab can earn points, and so are its files", async () => {
    const { db, ada, open, ...fixture } = await setUp();
    await open();
    const teacher = { ...fixture.teacher, catalog: await getCatalog() };
    const manifest = await requireLab(id);
    const written = manifest.files.filter(({ readonly }) => !readonly);
    const ids = manifest.groups.map((stage) => stage.id);
    const cut = ids.indexOf(written[1]!.stage!);
    for (const part of [ids.slice(0, cut), ids.slice(cut)])
      await actions.assign(teacher, { item: `lab:${id}:${part.join()}` });

    await submit(db, ada.viewer, manifest, { files: manifest.starter });
    const job = (await claimSubmission(db, "test/1/a/0", 60_000))!;
    const later = manifest.tests.filter(({ group }) => ids.indexOf(group) >= cut);
    const failing = Object.fromEntries(later.map((test) => [test.id, "wrong"]));
    await recordGrade(db, secrets().grade, job, reportWith(failing, job, manifest.tests));

    const { path } = written[0]!;
    expect((await open(ada.viewer)).body).toEqual({
      files: { [path]: source(`solution/${path}`) },
      leftOut: expect.objectContaining({ en: words.otherStages }),
      stageStarts: expect.any(Object),
    });
    expect(await db.referenceView.count()).toBe(0);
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

  it("are in an export only if nothing holds them", async () => {
    const db = await databases.fresh();
    const read = () => callRoute(db, exported, { params: { locale: "en", lab: id } });
    expect((await read()).status).toBe(404);
    site.isStatic = true;
    expect(await read()).toEqual(everything);
    for (const change of [{ heldLabs: [id] }, { policy: "after-pass" }, { policy: "never" }]) {
      Object.assign(site, change);
      expect((await read()).body).toEqual({
        message: expect.objectContaining({ en: words.lab.never }),
      });
    }
  });
});
