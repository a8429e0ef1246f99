import { expect, it } from "vitest";
import { withFolder } from "@/lib/grader/__fixtures__/vitest-lab";
import { readTestModules } from "@/lib/grader/publish/vitest/modules";
import { findVoidChecksInVitestFiles } from "./void-tests";

const solution = {
  "work.ts": `export const sort = (items: number[]) => items;
    export const size = 3;
    export class Stack { push() {} fill() {} toString() { return ""; } }
    export const wait = () => new Promise((resolve) => setTimeout(resolve, 5));`,
};

function findIn(line: string): Promise<string[]> {
  const test = `import { sort as mine, size, Stack, wait } from "../src/work";\n${line}`;
  return withFolder({ "a.test.ts": test }, (folder) =>
    findVoidChecksInVitestFiles(readTestModules(folder, [{ path: "work.ts" }]), solution),
  );
}

it.each([
  ['expect(mine.toString()).not.toContain(".sort(")', "source"],
  ["String(Stack)", "source"],
  ["`${new Stack().push}`", "source"],
  ['const f = Stack.prototype.push; f + ""', "source"],
  ["Function.prototype.toString.call(mine)", "source"],
  ["const read = (f: Function) => f.toString()", "source"],
  ["const read = (f?: () => void) => String(f)", "source"],
  ["const start = performance.now(); mine([]); performance.now() - start", "how long"],
  ["const a = Date.now(); mine([]); const b = new Date().getTime(); b - a", "how long"],
  ['it("is fast", () => { mine([]); }, 100)', "how long"],
  ['it("is fast", { timeout: 1_000 }, () => { mine([]); })', "how long"],
  ["expect(mine([])).not.to.be.frozen", "frozen"],
  ["expect(size === 3)", "no matcher"],
  ["expect.soft(size)", "no matcher"],
  ["size === 3;", "comparison"],
  ['it("a", () => expect(size).not.toBeNull)', "no matcher"],
  ['simulate(() => { vi.spyOn(Stack.prototype, "push"); })', "own copy"],
  ["try { expect(size).toBe(3); } catch (error) { console.log(error); }", "drops the failure"],
  ["try { mine([]); assert.fail(); } catch {}", "drops the failure"],
  ["const r = mine([2, 1]); expect(r).toEqual(r.sort())", "with itself"],
  ["let r = mine([]); expect(r.sort((a, b) => a - b).reverse()).toStrictEqual(r!)", "with itself"],
  ["const r = mine([]); const sorted = r.sort(); expect(r).to.deep.equal(sorted)", "with itself"],
  ["const all = [2]; const kept = all; mine(all); assert.deepEqual(all, kept)", "with itself"],
  ["(r) => expect(r.items).toEqual(r.items.sort())", "with itself"],
  ["(r) => expect(r.sort()).toEqual([...r])", "with itself"],
])("finds %s", async (line, reason) => {
  expect(await findIn(line)).toEqual([expect.stringMatching(`^a.test.ts:2: .*${reason}`)]);
});

it.each([
  "new Stack().toString() + String(size) + `${mine([1])}`",
  "async () => { const start = Date.now(); await wait(); Date.now() - start }",
  "const start = Date.now(); vi.advanceTimersByTime(5); Date.now() - start",
  "Date.now() - 1000",
  "const r = mine([]); expect([...r]).toEqual(r.sort()); expect(r).toEqual([...r].sort())",
  "const r = mine([]); const copy = [...r]; mine(r); expect(r).toEqual(copy)",
  "const r = mine([]); expect(r).toEqual([...r]); expect(r).toEqual(r.toSorted())",
  "const r = mine([]); expect(r).not.toBe(r.sort()); expect(mine(r)).toBe(r)",
  "let r = [1]; const first = r; r = mine(r); expect(r).toBe(first)",
  "const first = size; mine([]); expect(size).toBe(first)",
  "(r) => { const first = r.items; mine([]); expect(r.items).toBe(first); }",
  "(r) => expect(r.items).toBe(r.items)",
  "const r = [1]; const kept = r; (r) => expect(r).toBe(kept)",
  "const stack = new Stack(); expect(stack.fill()).toBe(stack)",
  "try { mine([]); } catch {}",
  "try { expect(size).toBe(3); } catch (error) { console.log(size); throw error; }",
  "try { expect(size).toBe(3); } catch (error) { errors.push(error); }",
  "for (;;) try { expect(size).toBe(3); break; } catch {}",
  "let holds = false; try { expect(size).toBe(3); holds = true; } catch {}",
  "const expectSize = () => expect(size); expectSize().toBe(3)",
  "expect(size).to.be.ok; expect(size).not.toBeNull()",
  'it("is in time", async () => { await wait(); }, 100)',
  'it("may be slow", () => { mine([]); }, 60_000)',
])("accepts %s", async (line) => {
  expect(await findIn(line)).toEqual([]);
});
