/** A student works on one lab in a browser and in a folder. The site's drafts are in a real database. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import * as fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import type { LabKit } from "@/lib/content/read/lab-kit";
import { fingerprint } from "@/lib/contract/fingerprint";
import type { SourceFiles } from "@/lib/contract/report";
import type { Database } from "@/lib/db";
import { type DraftSave, getDraft, listKept, saveDraft } from "@/lib/progress/drafts";
import { person } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { walkRuns } from "@/tests/helpers/walk-seeds";
import { type Choice, describeUpdate, planCodeUpdate, writeCode } from "./own-code";
import { saveAsDraft } from "./save-draft";
import { ask } from "./site";

vi.mock("./site", () => ({ ask: vi.fn() }));

const databases = onSqlite();
const starter = ["one", "two", "three", "four", "five", "six"].join("\n");
const released = "an earlier starter";
const kit = {
  locale: "en",
  manifest: {
    id: "sum",
    files: [{ path: "a.ts" }],
    starter: { "a.ts": starter },
    translated: { zh: { "a.ts": starter } },
    starterHashes: [starter, released].map(fingerprint),
  },
} as unknown as LabKit;
const account = { site: "", token: "t" };

async function begin(db?: Database) {
  db ??= await databases.fresh();
  const viewer = await person(db);
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile sync "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, "a.ts");
  const submissions: { id: string; at: number; verdict: string; files: SourceFiles }[] = [];
  let time = Date.now();

  const save = (sent: Omit<DraftSave, "lab">) =>
    saveDraft(db, viewer, { ...sent, lab: "sum" }, new Date(++time));
  vi.mocked(ask).mockImplementation(async (_site, route, { body, revision } = {}) => {
    if (body) return save({ ...(body as DraftSave), base: revision! });
    if (route.endsWith("/kept")) {
      const stored = submissions.map(({ files, at }) => ({ files, savedAt: at }));
      return { kept: [...(await listKept(db, viewer, "sum")), ...stored] };
    }
    const submission = submissions.find(({ id }) => route.endsWith(`/${id}`));
    return { draft: await getDraft(db, viewer, "sum"), submissions, submission };
  });

  const student = {
    folder,
    local: () => readFileSync(file, "utf8"),
    draft: async () => (await getDraft(db, viewer, "sum"))?.files["a.ts"] ?? starter,
    edit: (change: Change) => writeFileSync(file, change(student.local())),
    async type(change: Change, device = "browser") {
      const { revision: base = 0, lineage = {} } = (await getDraft(db, viewer, "sum")) ?? {};
      const files = { "a.ts": change(await student.draft()) };
      await save({ files, base, lineage, device });
    },
    store(text: string, verdict = "failed") {
      submissions.unshift({ id: `s${++time}`, at: time, verdict, files: { "a.ts": text } });
    },
    async submit(verdict?: string) {
      student.store(student.local(), verdict);
      return (await saveAsDraft(account, folder, kit.manifest, { "a.ts": student.local() }))?.en;
    },
    async get(choice: Choice = "newer") {
      const update = await planCodeUpdate(account, folder, kit.manifest, choice);
      writeCode(folder, kit, update);
      return describeUpdate("sum", update, "en").join("\n");
    },
    history: async () => (await listKept(db, viewer, "sum")).map(({ files }) => files["a.ts"]!),
    forgetBase: () => rmSync(path.join(folder, ".reconcile"), { recursive: true }),
    loseHistory: () => db.draftRevision.deleteMany(),
    loseDraft: () => db.draft.deleteMany(),
  };
  await student.get();
  return student;
}

type Change = (text: string) => string;

const replace =
  (from: string, to: string): Change =>
  (text) =>
    text.replace(from, to);

it("hands the code back and forth, also after a pass", async () => {
  const student = await begin();
  await student.type(replace("one", "browser"));
  await student.get();
  student.edit(replace("browser", "editor"));
  expect(await student.submit("passed")).toBeUndefined();
  expect(await student.draft()).toMatch(/^editor/);

  await student.type(replace("editor", "again"));
  expect(await student.get()).toMatch(/^Updated to the draft/);
  expect(student.local()).toMatch(/^again/);
  await student.get("best");
  expect(student.local()).toMatch(/^again/);
  await student.get("pass");
  expect(student.local()).toMatch(/^editor/);
});

it("keeps a draft whose edits a submission lacks, until get has merged them", async () => {
  const student = await begin();
  await student.type(replace("one", "browser"));
  student.edit(replace("six", "editor"));
  expect(await student.submit()).toContain("keeps its own draft");
  expect(await student.draft()).not.toContain("editor");

  expect(await student.get()).toMatch(/^Added the edits.*$/);
  await student.submit();
  expect(await student.draft()).toMatch(/^browser[^]*editor$/);
});

it("keeps a file whose line was edited in both places, and puts the draft's beside it", async () => {
  const student = await begin();
  await student.type(replace("one", "browser"));
  student.edit(replace("one", "editor"));
  for (const choice of ["newer", "draft"] as const)
    expect(await student.get(choice)).toContain("have different edits: a.ts");
  const copy = path.join(student.folder, ".reconcile/from-site/a.ts");
  expect(readFileSync(copy, "utf8")).toMatch(/^browser/);

  student.edit(replace("editor", "editor\nbrowser"));
  await student.get();
  expect(existsSync(copy)).toBe(false);
  expect(await student.submit()).toBeUndefined();
});

it.each([true, false])(
  "keeps submitted code that the draft has never had (the folder has a base: %s)",
  async (hasBase) => {
    const student = await begin();
    if (!hasBase) student.forgetBase();
    await student.type(replace("one", "abandoned"));
    student.edit(replace("one", "solved"));
    await student.submit("passed");
    await student.type(replace("six", "comment"));

    expect(await student.get()).toContain("have different edits: a.ts");
    expect(student.local()).toMatch(/^solved/);
  },
);

it("lets a submission settle the conflict that get has shown, but no later one", async () => {
  const student = await begin();
  await student.type(replace("one", "abandoned"));
  student.edit(replace("one", "solved"));
  await student.get();
  await student.type(replace("abandoned", "unseen"));
  expect(await student.submit()).toContain("keeps its own draft");

  await student.get();
  const replaced = await student.draft();
  expect(await student.submit()).toBeUndefined();
  expect(await student.draft()).toBe(student.local());
  expect(await student.history()).toContain(replaced);

  await student.type(() => replaced);
  expect(await student.submit()).toContain("keeps its own draft");
});

it("saves a submission over a file that was reset on the page", async () => {
  const student = await begin();
  await student.type(replace("one", "begun"));
  await student.get();
  await student.type(() => starter);
  student.edit(replace("begun", "solved"));
  expect(await student.submit()).toBeUndefined();
});

it("updates a folder without a base if the site has stored its text", async () => {
  const student = await begin();
  student.edit(replace("one", "editor\nmore"));
  student.store(student.local());
  student.store("a later submission");
  student.forgetBase();
  await student.type(() => starter.replace("one", "editor"));
  await student.get();
  expect(student.local()).toBe(await student.draft());
});

it.each(["best", "pass"] as const)(
  "does not bring back a line that the student has deleted from the %s version",
  async (choice) => {
    const student = await begin();
    student.store(starter.replace("one", "solved\ndebugging"), "passed");
    await student.get(choice);
    student.edit(replace("\ndebugging", ""));
    const cleaned = student.local();

    await student.get(choice);
    expect(student.local()).toBe(cleaned);
  },
);

it("finds no conflict with a pass that the folder's code continues", async () => {
  const student = await begin();
  student.edit(replace("one", "solved"));
  await student.submit("passed");
  student.edit(replace("solved", "polished"));
  expect(await student.get("best")).toMatch(/^Not changed, because they have edits/);
  await student.submit();
  expect(await student.get("best")).toMatch(/^Not changed, because they have edits/);
  expect(student.local()).toMatch(/^polished/);
});

it("replaces an unchanged draft with a pass that continues it, even if the history lacks it", async () => {
  const student = await begin();
  await student.type(replace("one", "begun"));
  await student.get("best");
  await student.type(replace("six", "finished"));
  student.store(await student.draft(), "passed");
  await student.loseHistory();

  await student.get("best");
  expect(student.local()).toBe(await student.draft());
});

it("does not trust a base that the draft was not written from, as after a restore", async () => {
  const student = await begin();
  await student.type(replace("one", "newer"), "phone");
  await student.get();
  await student.loseDraft();
  await student.type(replace("one", "restored"));
  await student.get();
  expect(student.local()).toMatch(/^newer/);
});

it("replaces an earlier starter in the folder", async () => {
  const student = await begin();
  student.edit(() => released);
  await student.get();
  expect(student.local()).toBe(starter);
});

it("loses no line in a random walk", async () => {
  const db = await databases.fresh();
  const step = fc.tuple(fc.constantFrom("type", "edit", "get", "submit"), fc.nat(9), fc.boolean());
  const walk = fc.property(fc.array(step, { minLength: 12, maxLength: 20 }), async (steps) => {
    const student = await begin(db);
    const added = { type: new Set<string>(), edit: new Set<string>() };
    const removed = new Set<string>();
    /** The draft that the last `get` has put beside the student's file. */
    let shown: string | undefined;
    const lacking = (lines: Set<string>, text: string) =>
      [...lines].filter((line) => !removed.has(line) && !text.includes(line));

    for (const [index, [action, place, replaces]] of steps.entries()) {
      if (action === "type" || action === "edit") {
        const line = `<${index}>`;
        added[action].add(line);
        await student[action]((text) => {
          const lines = text.split("\n");
          for (const gone of lines.splice(place % lines.length, Number(replaces), line))
            removed.add(gone);
          return lines.join("\n");
        });
      } else if (action === "get") {
        const isWhole = !(await student.get()).includes("different edits");
        if (isWhole) expect(lacking(added.type, student.local())).toEqual([]);
        shown = isWhole ? undefined : await student.draft();
      } else {
        const isSettled = shown === (await student.draft());
        const note = await student.submit();
        if (!note) expect(await student.draft()).toBe(student.local());
        if (isSettled) {
          expect(note).toBeUndefined();
          expect(await student.history()).toContain(shown);
          for (const line of lacking(added.type, student.local())) removed.add(line);
        }
      }

      expect(lacking(added.type, await student.draft())).toEqual([]);
      expect(lacking(added.edit, student.local())).toEqual([]);
    }
  });
  await fc.assert(walk, walkRuns(40));
});
