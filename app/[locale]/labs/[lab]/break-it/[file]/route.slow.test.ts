import { beforeEach, expect, it, vi } from "vitest";
import { POST as submit } from "@/app/api/submissions/route";
import type { Viewer } from "@/lib/auth/viewer";
import { actions } from "@/lib/classes/actions";
import {
  attempt,
  catalogOf,
  enroll,
  gradeWith,
  hireAssistant,
  lab,
  newClass,
  reportWith,
} from "@/lib/classes/testing";
import type { ReferencePolicy } from "@/lib/config/references";
import { breakItId } from "@/lib/contract/break-it";
import { milestoneStages } from "@/lib/contract/stages";
import { mergeProgress, mergeSchema } from "@/lib/progress";
import { submit as storeSubmission } from "@/lib/progress/submissions";
import { findBreakIt, offersBreakIt } from "@/lib/site/break-it";
import { listClosedBreakIts } from "@/lib/site/break-it-access";
import { decideSolutions } from "@/lib/site/reference-access";
import { requireLab } from "@/lib/site/require-lab";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import type { FaultyVersion } from "../faulty-version";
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

vi.mock("@/lib/site/startup", async (original) => ({
  ...(await original<object>()),
  wakeQueue: async () => {},
}));
// `callRoute` reads every response as JSON.
vi.mock("@/lib/site/break-it", async (original) => ({
  ...(await original<object>()),
  readBreakItBundle: async () => "{}",
}));

const databases = onSqlite();
const id = "workqueue";

beforeEach(() => void Object.assign(site, { policy: "always", heldLabs: [], isStatic: false }));

async function setUp(id = "workqueue") {
  const db = await databases.fresh();
  const teacher = {
    ...(await newClass(db)),
    catalog: catalogOf({ ...lab, id, breakIt: { ...lab, id: breakItId(id) } }),
  };
  const ada = await enroll(teacher);
  const open = (file: string, viewer?: Viewer) =>
    callRoute(db, GET, { ...(viewer && { viewer }), params: { locale: "en", lab: id, file } });
  const version = async (file: string, viewer?: Viewer) =>
    (await open(file, viewer)).body as unknown as FaultyVersion;
  /** The holds that refuse each way to the faulty version. */
  async function refusals(viewer?: Viewer): Promise<unknown[]> {
    const body = { lab: breakItId(id, 1), files: { "test.ts": "" } };
    const responses = [
      ...(await Promise.all(["own", "1", "bundle"].map((file) => open(file, viewer)))),
      ...(viewer ? [await callRoute(db, submit, { viewer, body })] : []),
    ];
    return [...new Set(responses.map((response) => response.body["hold"]))];
  }
  /** The server verifies these stages for Ada. */
  async function verify(stages: readonly string[]): Promise<void> {
    const manifest = await requireLab(id);
    const others = manifest.tests.filter(({ group }) => !stages.includes(group));
    const failing = Object.fromEntries(others.map((test) => [test.id, ""]));
    const { verdict, tests } = reportWith(failing, undefined, manifest.tests);
    await storeSubmission(db, ada.viewer, manifest, { files: manifest.starter });
    await gradeWith(db, { verdict, tests });
  }
  const verifyMilestone = async () => verify(milestoneStages(await requireLab(id)));
  return { db, teacher, ada, open, version, refusals, verify, verifyMilestone };
}

it("gives classmates different bugs, the same one after a reload, and records the view", async () => {
  const { db, teacher, ada, version } = await setUp();
  const own = await version("own", ada.viewer);
  const other = await version("own", (await enroll(teacher)).viewer);
  expect(own.lab.id).toBe(breakItId(id));
  expect(own.bug).toBeUndefined();
  expect(other.lab.starter).not.toEqual(own.lab.starter);
  expect(await version("own", ada.viewer)).toEqual(own);
  expect(await db.referenceView.count({ where: { lab: id } })).toBe(2);
});

it("draws no bug of a later stage for students who have stopped at a lab's milestone", async () => {
  const { db, teacher } = await setUp();
  const stages = milestoneStages(await requireLab("informer")).map((stage) => ({
    lab: "informer",
    stage,
    doneAt: 1,
  }));
  for (let i = 0; i < 6; i++) {
    const { viewer } = await enroll(teacher);
    await mergeProgress(db, viewer, mergeSchema.parse({ device: "laptop", stages }));
    await callRoute(db, GET, { viewer, params: { locale: "en", lab: "informer", file: "own" } });
  }
  const drawn = new Set((await db.bugDraw.findMany()).map(({ bug }) => bug));
  expect([...drawn].sort()).toEqual(["1", "2", "4", "5", "6"]);
});

it("draws no bug that the experiment shows, but keeps one that was drawn earlier", async () => {
  const { db, teacher, ada, version } = await setUp();
  for (let i = 0; i < 6; i++) await version("own", (await enroll(teacher)).viewer);
  expect(await db.bugDraw.count({ where: { bug: "1" } })).toBe(0);

  await db.bugDraw.create({ data: { userId: ada.viewer.id, lab: id, bug: "1" } });
  const [shown] = (await findBreakIt(id))!.bugs;
  expect((await version("own", ada.viewer)).lab.built).toEqual(shown!.debrief);
});

it("sends a guest a bug that the experiment has not shown, without comments or anything of another bug", async () => {
  const { db, version } = await setUp();
  const { bug, lab: sent } = await version("own");
  const [first, second] = (await findBreakIt(id))!.bugs;
  expect([bug, sent.id]).toEqual([2, breakItId(id, 2)]);
  expect(sent.starter).toMatchObject(second!.files);
  expect(sent.starter["queue.ts"]).not.toMatch(/\/\/|\/\*/);
  expect(JSON.stringify(sent)).not.toContain(first!.debrief.zh);
  expect((await version("1")).lab.built).toEqual(first!.debrief);
  expect(await db.bugDraw.count()).toBe(0);
});

it("follows the host's policy on references", async () => {
  const { teacher, ada, open, refusals } = await setUp();
  site.policy = "after-pass";
  expect(await refusals()).toEqual(["after-pass"]);
  expect(await refusals(ada.viewer)).toEqual(["after-pass"]);
  await attempt(ada, "2020-01-01", {}, { labId: id });
  expect((await open("own", ada.viewer)).status).toBe(200);
  site.policy = "never";
  expect(await refusals(ada.viewer)).toEqual(["never"]);
  expect((await open("own", teacher.viewer)).status).toBe(200);
});

it("is closed to a class's students and to guests while it withholds the reference", async () => {
  const { db, teacher, ada, open, refusals } = await setUp();
  await actions.assign(teacher, { item: `lab:${id}`, withholdReference: true });
  expect(await refusals(ada.viewer)).toEqual(["assigned"]);
  expect(await refusals()).toEqual(["assigned"]);
  expect(await db.bugDraw.count()).toBe(0);
  for (const { viewer } of [teacher, await hireAssistant(teacher)])
    expect((await open("1", viewer)).status).toBe(200);
});

it.each(["2099-03-01T23:59", ""])(
  "names the stages that it still needs, if due %j",
  async (due) => {
    const { teacher, ada, open, verify } = await setUp();
    await actions.assign(teacher, { item: `lab:${id}`, withholdReference: true, due });
    const explain = async () => JSON.stringify((await open("own", ada.viewer)).body["message"]);
    expect(await explain()).toContain("passes stages 1–9 of");
    await verify((await requireLab(id)).groups.slice(0, 7).map((stage) => stage.id));
    expect(await explain()).toMatch(/passes stages 8–9 of.*阶段 8–9 /);
  },
);

it("opens on the verified stages alone while the reference is withheld", async () => {
  const { db, teacher, ada, open, version, refusals, verifyMilestone } = await setUp("informer");
  const exercise = (await findBreakIt("informer"))!;
  const due = "2099-03-01T23:59";
  await actions.assign(teacher, { item: "lab:informer", withholdReference: true, due });
  const stages = [{ lab: "informer", stage: ":all", doneAt: 1 }];
  await mergeProgress(db, ada.viewer, mergeSchema.parse({ device: "laptop", stages }));
  expect(await refusals(ada.viewer)).toEqual(["assigned"]);
  const listClosed = async () =>
    listClosedBreakIts(ada.viewer, [exercise], await decideSolutions(ada.viewer, ["informer"]));
  expect(await listClosed()).toEqual([exercise]);

  await verifyMilestone();
  expect(await listClosed()).toEqual([]);
  expect(await refusals(ada.viewer)).toEqual([undefined]);
  const own = await version("own", ada.viewer);
  expect(own.openBugs).toEqual([1, 2, 4, 5, 6]);
  expect(own.lab.starter).toHaveProperty(["delta_fifo.ts"]);
  expect(own.lab.starter).not.toHaveProperty(["indexer.ts"]);
  expect((await open("3", ada.viewer)).body).toMatchObject({
    message: { en: expect.stringContaining("submit work that passes") },
  });
  expect(await db.referenceView.count()).toBe(0);

  for (const policy of ["never", "after-pass"] as const) {
    site.policy = policy;
    expect(await refusals(ada.viewer)).toEqual([policy]);
  }
});

it("records a view only for an unverified stage of an exercise that is not assigned", async () => {
  const { db, teacher, ada, open, refusals, verifyMilestone } = await setUp("informer");
  await verifyMilestone();
  expect(await refusals(ada.viewer)).toEqual([undefined]);
  expect(await db.referenceView.count()).toBe(0);
  await open("3", ada.viewer);
  expect(await db.referenceView.count()).toBe(1);

  await actions.assign(teacher, { item: "break-it:informer" });
  expect(await refusals((await enroll(teacher)).viewer)).toEqual([undefined]);
  expect(await db.referenceView.count()).toBe(1);
});

it("has files with an extension only in an export, and only if the policy is `always`", async () => {
  const { open } = await setUp();
  for (const file of ["own.json", "bundle.js", "99", "0"])
    expect((await open(file)).status).toBe(404);
  site.isStatic = true;
  expect((await open("2.json")).body).toMatchObject({ bug: 2 });
  site.policy = "after-pass";
  for (const file of ["own.json", "bundle.js"])
    expect((await open(file)).body).toMatchObject({ hold: "never" });
});

// An export has only the pages that are linked, and fails on a file that the route refuses.
it.each([
  ["always", true, true],
  ["after-pass", true, false],
  ["never", false, false],
] as const)(
  "with the policy %s, is linked on a server: %s, and in an export: %s",
  async (policy, onServer, inExport) => {
    const manifest = await requireLab(id);
    site.policy = policy;
    expect(await offersBreakIt(manifest)).toBe(onServer);
    site.isStatic = true;
    expect(await offersBreakIt(manifest)).toBe(inExport);
  },
);
