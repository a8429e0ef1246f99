import { beforeEach, expect, it, vi } from "vitest";
import { actions } from "@/lib/classes/actions";
import { attempt, enroll, newClass } from "@/lib/classes/testing";
import { processState } from "@/lib/config/process-state";
import type { ReferencePolicy } from "@/lib/config/references";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { en as withheld } from "@/lib/i18n/messages/withheld";
import { onSqlite } from "@/tests/helpers/databases";
import { sourceRefusals } from "./mission-sources";
import { policyWarnings } from "./reference-policy";

const site = vi.hoisted(() => ({ policy: "always" as ReferencePolicy, languages: ["en", "zh"] }));

// The course has the labs "queue" and "other", and leaves out "gone".
vi.mock("@/lib/content", () => ({
  getLanguages: async () => site.languages,
  getCourse: async () => ({ references: site.policy }),
  labIdsOf: () => ["queue", "other"],
  getAllMissions: async () => [],
  getMissions: async () => [
    { title: { en: "Outage", zh: "故障" } },
    { title: { en: "Stuck", zh: "卡住" }, sourceLabs: ["queue"] },
    { title: { en: "Ghosts", zh: "幽灵" }, sourceLabs: ["gone", "queue"] },
  ],
}));
vi.mock("./labs", () => ({ findLab: async () => null }));
vi.mock("@/lib/site/classes", async () => {
  const { siteOf } = await import("@/lib/classes/testing");
  const { database } = await import("@/lib/db");
  return { classSite: async () => ({ ...siteOf(database()), references: site.policy }) };
});
vi.mock("@/lib/site/catalog", () => ({ getCatalog: async () => ({ labs: new Map() }) }));

const databases = onSqlite();
const { host, student } = messages.en;

beforeEach(() => void Object.assign(site, { policy: "always", languages: ["en", "zh"] }));

it.each([
  ["always", "server", []],
  ["always", "export", []],
  ["never", "server", [host.never(["Stuck", "Ghosts"])]],
  ["never", "export", [host.exported(["Stuck", "Ghosts"])]],
  ["after-pass", "server", [host.leftOut(["Ghosts"]), host.afterPass(["Stuck"])]],
  ["after-pass", "export", [host.exportedAfterPass, host.exported(["Stuck", "Ghosts"])]],
] as const)("tells the host what %s means on the %s", async (policy, form, expected) => {
  site.policy = policy;
  expect(await policyWarnings(form)).toEqual(expected);
});

it("warns the host of a Chinese course in Chinese", async () => {
  Object.assign(site, { policy: "never", languages: ["zh"] });
  expect(await policyWarnings("server")).toEqual([messages.zh.host.never(["卡住", "幽灵"])]);
});

it("tells a student why a source is closed, without recording a view", async () => {
  const db = (processState.database = await databases.fresh());
  const teacher = await newClass(db);
  const ada = await enroll(teacher);
  const labs = ["queue", "other", "gone"];
  const reason = (text: string, ...alike: string[]) =>
    Object.fromEntries(alike.map((lab) => [lab, `${student.needs(alike)} ${text}`]));
  const ask = (viewer: typeof ada.viewer | null) => sourceRefusals(viewer, labs, "en");
  expect(await ask(ada.viewer)).toEqual({});

  site.policy = "after-pass";
  const leftOut = reason(student.never, "gone");
  expect(await ask(ada.viewer)).toEqual({
    ...reason(withheld.lab.afterPass, "queue", "other"),
    ...leftOut,
  });
  await attempt(ada, "2020-01-01");
  expect(await ask(ada.viewer)).toEqual({ ...reason(withheld.lab.afterPass, "other"), ...leftOut });
  expect(await ask(teacher.viewer)).toEqual({});

  site.policy = "always";
  await actions.assign(teacher, { item: "lab:queue" });
  const withoutPass = await enroll(teacher);
  expect(await ask(withoutPass.viewer)).toEqual(reason(withheld.lab.ownClass, "queue"));
  expect(await ask(ada.viewer), "a pass opens it").toEqual({});
  expect(await ask(null)).toEqual(reason(withheld.signIn(withheld.lab.otherClass), "queue"));
  expect(await db.referenceView.count()).toBe(0);
});
