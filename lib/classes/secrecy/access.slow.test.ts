import { readFileSync } from "node:fs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { listChanges } from "../history/list";
import type { ClassSite } from "../model/access";
import { listAssignments } from "../model/assignments";
import { csvWriters } from "../reports/csv";
import { listReleasableWork } from "../reports/releases";
import { getGradebook } from "../scoring/gradebook";
import { prepareCodeMatcher } from "../scoring/reference-share";
import { attempt, enroll, hireAssistant, lab, newClass } from "../testing";
import { examOf, inMinutes, sit } from "../testing/exams";
import { askSolution } from "../testing/holds";
import { mission } from "../testing/missions";
import { decideOne } from "./access";
import { recordReferenceView } from "./reference-views";

const item = `lab:${lab.id}`;
const terms = { due: "2020-01-10T00:00", latePenalty: 100 };
const source = (file: string) => readFileSync(`labs/${file}`, "utf8");

it("finds a copied reference beside original code for an open problem", () => {
  const copied = { "queue.ts": source("gpus/solution/gangs.ts") };
  const match = prepareCodeMatcher(
    {
      ...lab,
      files: [...lab.files, { path: "policy.ts", stage: "open" }],
      openProblem: { id: "open", title: lab.title },
    },
    { references: [copied], texts: [], stageMap: {} },
  )();
  const prints = match({ ...copied, "policy.ts": source("gpus/solution/policy.ts") });
  expect(new Set(prints.map(({ isInReference }) => isInReference))).toEqual(new Set([true]));
});

onEachDatabase("a reference solution", (databases) => {
  async function setUp() {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const ada = await enroll(teacher);
    const ask = (viewers: (Viewer | null)[], policy = {}, stages?: string[]) =>
      Promise.all(
        viewers.map((who) => askSolution({ ...teacher, ...policy }, who, lab.id, stages)),
      );
    return { db, teacher, ada, ask };
  }

  it("follows the site's policy, except for the staff", async () => {
    const { teacher, ada, ask } = await setUp();
    const tia = await hireAssistant(teacher);
    await actions.assign(teacher, { item, withholdReference: false });
    const under = (references: string) =>
      ask([null, ada.viewer, tia.viewer, teacher.viewer], { references });
    expect(await under("always")).toEqual(["open", "open", "open", "open"]);
    expect(await under("after-pass")).toEqual(["after-pass", "after-pass", "open", "open"]);
    await attempt(ada, "2030-01-01");
    expect(await under("after-pass")).toEqual(["after-pass", "open", "open", "open"]);
    expect(await under("never")).toEqual(["never", "never", "open", "open"]);
  });

  it("opens on a pass or on Release, but not at the due date, and not by leaving", async () => {
    const { db, teacher, ada, ask } = await setUp();
    const bo = await enroll(teacher);
    const cy = await enroll(teacher);
    const tutor = await enroll(teacher, await person(db, "instructor"));
    await actions.assign(teacher, { item, ...terms });
    await attempt(ada, "2020-01-09");
    await actions.leave(cy, {});
    const others = [bo.viewer, cy.viewer, tutor.viewer, null, await person(db)];
    expect(await ask([ada.viewer, teacher.viewer])).toEqual(["open", "open"]);
    expect(new Set(await ask(others))).toEqual(new Set(["assigned"]));

    await actions.release(teacher, { items: [item] });
    expect(new Set(await ask(others))).toEqual(new Set(["open"]));
    expect(await listChanges(teacher, { kind: "release" })).toHaveLength(1);
  });

  it("needs no question before an extension, because the student has not seen it", async () => {
    const { teacher, ada, ask } = await setUp();
    const { id: assignmentId } = await actions.assign(teacher, { item, ...terms });
    await actions.extend(teacher, { ...ada, assignmentId, due: inMinutes(60), askFirst: true });
    const edit = { assignmentId, due: inMinutes(30), latePenalty: 10, askFirst: true };
    await actions["update-assignment"](teacher, edit);
    expect(await ask([ada.viewer])).toEqual(["assigned"]);
  });

  it("opens part by part, and closes again if the instructor withholds it", async () => {
    const { teacher, ada, ask } = await setUp();
    await actions.assign(teacher, { item: "stage:queue:one", ...terms });
    const { id: assignmentId } = await actions.assign(teacher, { item: "stage:queue:two" });
    const byStage = async () => [
      ...(await ask([ada.viewer], {}, ["one"])),
      ...(await ask([ada.viewer], {}, ["two"])),
    ];
    await attempt(ada, "2020-01-09", { "two.a": "wrong" });
    expect(await byStage()).toEqual(["open", "assigned"]);
    await actions.release(teacher, { items: ["stage:queue:two"] });
    expect(await byStage()).toEqual(["open", "open"]);
    await actions["update-assignment"](teacher, { assignmentId, withholdReference: true });
    expect(await byStage()).toEqual(["open", "assigned"]);
  });

  it("of an author's lab opens to a class by Release or archiving, and to no guest", async () => {
    const { db, teacher, ada, ask } = await setUp();
    const colleague = await newClass(db);
    const bo = await enroll(colleague);
    const askAll = () => ask([ada.viewer, bo.viewer, null], { heldLabs: new Set([lab.id]) });
    expect(await askAll()).toEqual(["author", "author", "author"]);

    await actions.assign(teacher, { item });
    await actions.release(teacher, { items: [item] });
    expect(await askAll()).toEqual(["open", "author", "author"]);
    await actions.assign(colleague, { item });
    await actions.archive(colleague, { archived: true });
    expect(await askAll()).toEqual(["open", "open", "author"]);
  });

  describe("hidden tests", () => {
    /** Asks on a site whose lab has hidden tests of this kind. */
    async function askTests(site: ClassSite, kind: string, viewers: (Viewer | null)[]) {
      const labs = new Map([[lab.id, { ...lab, hiddenTests: kind }]]);
      const catalog = { ...site.catalog, labs } as ClassSite["catalog"];
      const subject = { kind: "hidden-tests", id: lab.id, stages: ["one", "two"] } as const;
      const decisions = viewers.map((who) => decideOne({ ...site, catalog }, who, subject));
      return (await Promise.all(decisions)).map((each) => (each === "open" ? each : each.reason));
    }

    it("of a built-in lab are open unless a class or the policy withholds its solution", async () => {
      const { teacher, ada } = await setUp();
      const viewers = [null, ada.viewer, teacher.viewer];
      const ask = (policy = {}) => askTests({ ...teacher, ...policy }, "with-solution", viewers);
      expect(await ask()).toEqual(["open", "open", "open"]);
      expect(await ask({ references: "never" })).toEqual(["never", "never", "open"]);
      await actions.assign(teacher, { item });
      expect(await ask()).toEqual(["assigned", "assigned", "open"]);
      expect(await askTests(teacher, "open", viewers)).toEqual(["open", "open", "open"]);
      await actions.release(teacher, { items: [item] });
      expect(await ask()).toEqual(["open", "open", "open"]);
    });

    it("of an author's lab are closed to an instructor whose own class withholds it", async () => {
      const { db, teacher } = await setUp();
      const colleague = await newClass(db);
      await actions.assign(teacher, { item });
      expect(await askTests(teacher, "closed", [colleague.viewer])).toEqual(["open"]);
      await enroll(teacher, colleague.viewer);
      expect(await askTests(teacher, "closed", [colleague.viewer])).toEqual(["assigned"]);
    });

    it("of an author's lab are for the staff of a class that assigns it, unless they study it too", async () => {
      const { db, teacher, ada } = await setUp();
      const tia = await hireAssistant(teacher);
      const ask = () => askTests(teacher, "closed", [null, ada.viewer, tia.viewer]);
      expect(new Set(await ask())).toEqual(new Set(["author-tests"]));
      await actions.assign(teacher, { item, withholdReference: false });
      await attempt(ada, "2030-01-01");
      expect(await ask()).toEqual(["author-tests", "author-tests", "open"]);

      const colleague = await newClass(db);
      await enroll(colleague, tia.viewer);
      await actions.assign(colleague, { item, withholdReference: false });
      expect(new Set(await ask())).toEqual(new Set(["author-tests"]));
    });
  });

  it("is withheld again in a copy of the class, unless it was assigned as open", async () => {
    const { teacher } = await setUp();
    await actions.assign(teacher, { item });
    await actions.assign(teacher, { item: "lab:other", withholdReference: false });
    await actions.release(teacher, { items: [item, "lab:other"] });
    const { id: classId } = await actions.copy(teacher, { name: "Next" });
    expect(await listAssignments({ ...teacher, classId })).toMatchObject([
      { item, withholdReference: true, releasedAt: null },
      { withholdReference: false },
    ]);
  });

  it("is withheld from another class, unless that class has the lab or needs it", async () => {
    const { db, teacher, ask } = await setUp();
    await actions.assign(teacher, { item });
    const colleague = await newClass(db);
    const bo = await enroll(colleague);
    expect(await ask([bo.viewer])).toEqual(["assigned"]);

    const { id } = await actions.assign(colleague, { item: "mission:bug-hunt" });
    expect(await ask([bo.viewer])).toEqual(["open"]);
    await actions.unassign(colleague, { assignmentId: id });

    await actions.assign(colleague, { item, due: "2029-12-01T00:00" });
    await actions.release(colleague, { items: [item] });
    const latecomer = await enroll(colleague);
    const joinedAt = new Date("2029-12-02");
    await db.classMember.update({ where: { id: latecomer.memberId }, data: { joinedAt } });
    expect(await ask([bo.viewer, latecomer.viewer])).toEqual(["open", "assigned"]);
  });

  it("is open for as long as a student has to fix it in an exam", async () => {
    const { teacher, ada, ask } = await setUp();
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const examContent = { ...teacher.examContent!, mission: async () => mission };
    await actions.assign(teacher, { item, ...terms });
    const tasks = [{ kind: "mission", points: 5, pool: ["bug-hunt"] }];
    const { examId } = await examOf({ ...teacher, examContent }, { tasks });
    expect(await ask([ada.viewer])).toEqual(["assigned"]);
    await sit({ ...ada, examContent }, examId);
    expect(await ask([ada.viewer])).toEqual(["open"]);
    wait(90);
    expect(await ask([ada.viewer])).toEqual(["assigned"]);
  });

  it("is offered for release once it is past due, with those who can still earn points", async () => {
    const { db, teacher, ada } = await setUp();
    const bo = await enroll(teacher);
    await db.classMember.update({ where: { id: ada.memberId }, data: { name: "Ada" } });
    await db.classMember.update({ where: { id: bo.memberId }, data: { name: "Bo" } });
    const due = inMinutes(-60);
    const { id: assignmentId } = await actions.assign(teacher, { item, due, latePenalty: 100 });
    await actions.assign(teacher, { item: "lab:other", due, latePenalty: 10 });
    await actions.assign(teacher, { item: "mission:outage", due: inMinutes(60) });
    await attempt(ada, "2020-01-09", {}, { labId: "other" });
    const list = async () =>
      (await listReleasableWork(teacher, await listAssignments(teacher))).map(
        (work) => `${work.item} ${work.stillEarning.join()}`,
      );
    expect(await list()).toEqual(["lab:queue ", "lab:other Bo"]);

    await actions.extend(teacher, { ...ada, assignmentId, due: inMinutes(60) });
    await actions.release(teacher, { items: ["lab:other"] });
    expect(await list()).toEqual(["lab:queue Ada"]);
    await expect(actions.release(teacher, { items: ["lab:none"] })).rejects.toMatchObject({
      code: "not-found",
    });
  });

  it("is flagged in the gradebook and the CSV when it was pasted, or opened before a pass", async () => {
    const { teacher, ada } = await setUp();
    const bo = await enroll(teacher);
    const open = (viewer: Viewer, at: string) =>
      recordReferenceView(teacher, viewer, lab.id, "mission", new Date(at));
    const reference = source("workqueue/solution/queue.ts");
    await actions.assign(teacher, { item, withholdReference: false });
    await open(ada.viewer, "2020-01-01");
    await attempt(ada, "2020-01-02", {}, { source: reference.replaceAll("dirty", "marked") });
    await attempt(bo, "2020-01-02", {}, { source: source("api/semantics/backoff.ts") });
    await open(bo.viewer, "2020-01-03");
    await open(ada.viewer, "2020-01-03");

    const match = prepareCodeMatcher(lab, {
      references: [{ "queue.ts": reference }],
      texts: [],
      stageMap: {},
    })();
    const book = await getGradebook({
      ...teacher,
      loadCodeMatcher: async () => match,
    });
    const rows = [ada, bo].map(({ memberId }) =>
      book.rows.find(({ student }) => student.id === memberId)!,
    );
    expect(rows.map(({ results }) => results[0])).toMatchObject([
      { score: 10, mostlyReference: true, openedReference: true },
      { score: 10, mostlyReference: false, openedReference: false },
    ]);
    const lines = csvWriters.short(book, rows, "en").trim().split("\r\n");
    expect(lines.map((line) => line.split(",").slice(-2))).toEqual([
      ["Mostly the reference solution", "Opened the reference before finishing"],
      ["Queue", "Queue"],
      ["", ""],
    ]);
  });
});
