import { describe, expect, it, vi } from "vitest";
import { saveDraft } from "@/lib/progress/drafts";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { attempt, catalogOf, enroll, lab, newClass } from "../testing";
import { getAttempt } from "./attempts";
import { findOwnLines, loadStarters } from "./own-lines";

const stub = '  throw new Error("not written yet: add");';
const file = (comment: string, ...body: string[]) =>
  [comment, "function add() {", ...body, "}", ""].join("\n");
const starterWith = (comment: string) => ({ "queue.ts": file(comment, stub) });

const earlier = starterWith("// Adds an item.");
const today = starterWith("// Stage 2. Queues an item.");
const chinese = starterWith("// 阶段 2：把元素放进队列。");
const current = [today, chinese];

describe("findOwnLines", () => {
  const find = (text: string, recorded = [today]) =>
    findOwnLines("queue.ts", text, { recorded, current });

  it("finds added lines, also those that the starter has elsewhere", () => {
    const text = file("// Stage 2. Queues an item.", "  if (x) {", "", "  // Why.", "  }", "  y;");
    expect(find(text)).toEqual({ lines: [3, 5, 6, 7], isStarterKnown: true });
  });

  it("ignores indentation, line ends and the starter's language", () => {
    const text = chinese["queue.ts"].replaceAll("\n", "\r\n\t");
    expect(find(text, [])).toEqual({ lines: [], isStarterKnown: true });
  });

  it("does not claim to know a starter that was not recorded", () => {
    const text = file("// Adds an item.", "  y;");
    expect(find(text, [])).toEqual({ lines: [1, 3], isStarterKnown: false });
  });

  it("notices a stage's comment that no known starter has", () => {
    expect(find(file("// Stage 1. Adds an item.", "  y;")).isStarterKnown).toBe(false);
  });

  it("still finds the new lines of a file that is too different for a diff", () => {
    const body = Array.from({ length: 1500 }, (_, n) => `  f(${n});`);
    expect(find(file("// Stage 2. Queues an item.", ...body)).lines).toHaveLength(1500);
  });

  it("runs no diff on a very long file, and finds only the lines that the starter lacks", () => {
    const starter = { "queue.ts": "x\n".repeat(4000) };
    expect(find(`${starter["queue.ts"]}x\ny\n`, [starter]).lines).toEqual([4002]);
  });
});

onEachDatabase("loadStarters", (databases) => {
  it("leaves out a damaged starter, so that the submission still opens", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    await actions.assign(teacher, { item: "lab:queue" });
    const draft = { lab: lab.id, device: "a", base: 0, files: today, starter: today };
    await saveDraft(teacher.db, student.viewer, draft);
    await teacher.db.draft.updateMany({ data: { starter: "{ damaged" } });
    // A new starter makes the damaged one the draft's first.
    await saveDraft(teacher.db, student.viewer, { ...draft, base: 1 });
    const detail = await getAttempt(teacher, await attempt(student, "2020-01-01"));
    const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
    expect((await loadStarters(teacher, detail)).recorded).toEqual([today]);
    expect(log).toHaveBeenCalledOnce();
    log.mockRestore();
  });

  it.each([
    ["keeps their code", file("// Adds an item.", "  y;")],
    ["takes the new starter", today["queue.ts"]],
  ])(
    "compares with the starter that a student began from, after the student %s",
    async (_, next) => {
      const teacher = await newClass(await databases.fresh());
      const student = await enroll(teacher);
      await actions.assign(teacher, { item: "lab:queue" });
      const source = file("// Adds an item.", "  y;");
      const save = (base: number, text: string, starter: typeof today) => {
        const draft = { lab: lab.id, device: "a", base, files: { "queue.ts": text }, starter };
        return saveDraft(teacher.db, student.viewer, draft);
      };
      await save(0, source, earlier);
      const id = await attempt(student, "2020-01-01", {}, { source });
      await save(1, next, today);
      await save(next === source ? 1 : 2, next, chinese);

      const scope = { ...teacher, catalog: catalogOf({ ...lab, starter: today }) };
      const starters = await loadStarters(scope, await getAttempt(scope, id));
      expect(findOwnLines("queue.ts", source, starters)).toEqual({
        lines: [3],
        isStarterKnown: true,
      });
    },
  );
});
