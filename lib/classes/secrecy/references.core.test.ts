import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { ReferencePolicy } from "@/lib/config/references";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { csvWriters } from "../reports/csv";
import { getGradebook } from "../scoring/gradebook";
import { prepareCodeMatcher } from "../scoring/reference-share";
import { attempt, enroll, hireAssistant, lab, newClass } from "../testing";
import { checkAndRecordReferenceView, loadReferenceAccess } from "./references";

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
    const open = (viewer: typeof ada.viewer | null, policy: ReferencePolicy, at = "2030-01-01") =>
      checkAndRecordReferenceView(db, viewer, lab.id, policy, new Date(at)).then(
        () => "shown",
        ({ code }) => code,
      );
    return { db, teacher, ada, open };
  }

  it("follows the site's policy, except for the staff", async () => {
    const { teacher, ada, open } = await setUp();
    const tia = await hireAssistant(teacher);
    await actions.assign(teacher, { item, withholdReference: false });
    const everyone = async (policy: ReferencePolicy) =>
      Promise.all([null, ada.viewer, tia.viewer, teacher.viewer].map((who) => open(who, policy)));
    expect(await everyone("always")).toEqual(["shown", "shown", "shown", "shown"]);
    expect(await everyone("after-pass")).toEqual([
      "reference-after-pass",
      "reference-after-pass",
      "shown",
      "shown",
    ]);
    await attempt(ada, "2030-01-01");
    expect(await open(ada.viewer, "after-pass")).toBe("shown");
    expect(await everyone("never")).toEqual([
      "reference-never",
      "reference-never",
      "shown",
      "shown",
    ]);
  });

  it("is withheld until each student's due date, also if they sign out, sign up again or leave", async () => {
    const { db, teacher, ada, open } = await setUp();
    const bo = await enroll(teacher);
    const { id } = await actions.assign(teacher, {
      item,
      due: "2030-01-10T00:00",
    });
    await actions.extend(teacher, {
      assignmentId: id,
      memberId: bo.memberId,
      due: "2030-01-20T00:00",
    });
    await actions.leave(ada, {});
    const viewers = [ada.viewer, bo.viewer, null, await person(db)];
    const on = (day: string) => Promise.all(viewers.map((who) => open(who, "always", day)));
    expect(await on("2030-01-05")).toEqual([
      "reference-withheld",
      "reference-withheld",
      "reference-sign-in",
      "reference-withheld",
    ]);
    expect(await on("2030-01-15")).toEqual([
      "shown",
      "reference-withheld",
      "reference-sign-in",
      "reference-withheld",
    ]);
    expect(await on("2030-01-25")).toEqual(["shown", "shown", "shown", "shown"]);
  });

  it("is withheld from another class, unless that class has the lab or needs it", async () => {
    const { db, teacher, open } = await setUp();
    await actions.assign(teacher, { item, due: "2031-01-10T00:00" });
    const colleague = await newClass(db);
    const bo = await enroll(colleague);
    expect(await open(bo.viewer, "always")).toBe("reference-withheld");

    const { id } = await actions.assign(colleague, { item: "mission:bug-hunt" });
    const accessTo = await loadReferenceAccess(db, bo.viewer, "always", () => ["mission:bug-hunt"]);
    expect(accessTo(lab.id)).toBe("student");
    await actions.unassign(colleague, { assignmentId: id });

    await actions.assign(colleague, { item, due: "2029-12-01T00:00" });
    const latecomer = await enroll(colleague);
    const joinedAt = new Date("2029-12-02");
    await db.classMember.update({ where: { id: latecomer.memberId }, data: { joinedAt } });
    expect(await open(bo.viewer, "always")).toBe("shown");
    expect(await open(latecomer.viewer, "always")).toBe("reference-withheld");
  });

  it("opens with the student's pass, but only if the work has no due date", async () => {
    const { teacher, ada, open } = await setUp();
    const { id: assignmentId } = await actions.assign(teacher, { item });
    expect(await open(ada.viewer, "always")).toBe("reference-withheld");
    await attempt(ada, "2020-01-01");
    expect(await open(ada.viewer, "always")).toBe("shown");
    await actions["update-assignment"](teacher, { assignmentId, due: "2031-01-10T00:00" });
    expect(await open(ada.viewer, "always")).toBe("reference-withheld");
  });

  it("makes an extension ask first once it has opened, unless the student finished in time", async () => {
    const { teacher, ada } = await setUp();
    const onTime = await enroll(teacher);
    const late = await enroll(teacher);
    const { id: assignmentId } = await actions.assign(teacher, { item, ...terms });
    await attempt(onTime, "2020-01-09");
    await attempt(late, "2020-01-12");
    const extend = ({ memberId }: typeof ada, due: string, askFirst = true) =>
      actions.extend(teacher, { assignmentId, memberId, due, askFirst });

    for (const student of [ada, late])
      await expect(extend(student, "2020-01-16T00:00")).rejects.toThrow("may have read it");
    await extend(onTime, "2020-01-16T00:00");
    const many = {
      assignmentIds: [assignmentId],
      memberIds: [ada.memberId],
      mode: "days",
      days: 3,
    };
    await expect(actions["extend-many"](teacher, { ...many, askFirst: true })).rejects.toThrow(
      "may have read it",
    );
    await extend(ada, "2090-01-16T00:00", false);
    await extend(ada, "2090-01-17T00:00");
  });

  it("makes an edit ask first if a copy of it would then earn more", async () => {
    const { teacher } = await setUp();
    const { id: assignmentId } = await actions.assign(teacher, { item, ...terms });
    const edit = (changes: object) =>
      actions["update-assignment"](teacher, { assignmentId, ...terms, askFirst: true, ...changes });

    for (const changes of [{ due: "2020-01-16T00:00" }, { due: "" }, { latePenalty: 10 }])
      await expect(edit(changes)).rejects.toThrow("may have read it");
    await edit({ points: 5 });
    await edit({ due: "2020-01-09T00:00", withholdReference: false });
    await edit({ due: "2020-01-16T00:00", withholdReference: false });
  });

  it("stays withheld during the due minute, and from a student who teaches another class", async () => {
    const { db, teacher, ada, open } = await setUp();
    const tutor = await enroll(teacher, await person(db, "instructor"));
    await actions.assign(teacher, { item, due: "2030-01-10T23:59", withholdReference: true });
    const viewers = [ada.viewer, tutor.viewer, teacher.viewer];
    const at = (time: string) => Promise.all(viewers.map((who) => open(who, "always", time)));
    expect(await at("2030-01-10T23:59:59+08:00")).toEqual([
      "reference-withheld",
      "reference-withheld",
      "shown",
    ]);
    expect(await at("2030-01-11T00:00+08:00")).toEqual(["shown", "shown", "shown"]);
    expect(await db.referenceView.count()).toBe(2);
  });

  it("is flagged in the gradebook and the CSV when it was pasted, or opened before a pass", async () => {
    const { teacher, ada, open } = await setUp();
    const bo = await enroll(teacher);
    const reference = source("workqueue/solution/queue.ts");
    await actions.assign(teacher, { item, withholdReference: false });
    await open(ada.viewer, "always", "2020-01-01");
    await attempt(ada, "2020-01-02", {}, { source: reference.replaceAll("dirty", "marked") });
    await attempt(bo, "2020-01-02", {}, { source: source("api/semantics/backoff.ts") });
    await open(bo.viewer, "always", "2020-01-03");
    await open(ada.viewer, "always", "2020-01-03");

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
