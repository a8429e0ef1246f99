import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { beforeAll, expect, it } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { publishFiles, type PublishedLab } from "../__fixtures__/vitest-lab";
import { findMissingMembers } from "./compare";
import { readOutline } from "./outline";
import { builtInLabIds } from "@/tests/helpers/built-in-course";

const solution = `export class Stack {
  items: number[] = [];
  add(item: number): void {
    this.items.push(item);
  }
  len(): number {
    return this.items.length;
  }
  get top() { return this.items.at(-1); }
}
export function measure(stack: Stack) {
  return { total: stack.items.length };
}`;

let lab: PublishedLab;
beforeAll(async () => {
  lab = await publishFiles({
    "README.md": "# Stack\n\nWrite a stack.",
    "starter/stack.ts": solution.replace("this.items.push(item);", ""),
    "solution/stack.ts": solution,
    "stack.test.ts": `import { expect, test } from "vitest";
      import { measure, Stack } from "./solution/stack";
      test("adds", () => {
        const stack = new Stack();
        stack.add(7);
        expect(stack.len()).toBe(1);
        expect(stack.top).toBe(7);
        expect(measure(stack)).toEqual({ total: 1 });
      });`,
  });
}, 120_000);

it.each([
  ["len()", "Len()", "`Stack` has no method `len`. Should `Len` (stack.ts, line 6)"],
  ["len()", "#len()", "`#len` (stack.ts, line 6) is private"],
  ["get top", "get Top", "`Stack` has no property `top`. Should `Top`"],
  ["push", "psuh", "Do you mean `push`?"],
  ["push(item)", "push(itme)", "Do you mean `item`?"],
  ["items.push", "itmes.push", "Is `itmes` a misspelling of `items`?"],
  ["total", "totl", "a property `totl` where the test expects `total`"],
  ["function measure", "function mesure", "Should `mesure` (stack.ts, line 11) be named `measure`"],
  ["export class", "class", "Write `export` before `Stack` (stack.ts, line 1)"],
])("explains in both engines that %s has become %s", async (from, to, text) => {
  const files = { "stack.ts": solution.replace(from, to) };
  const reports = [await lab.run(files), await lab.grade(files)];
  const [browser, server] = reports.map(({ tests }) => tests[0]?.failure?.message);
  expect(browser?.en).toContain(text);
  expect(server).toEqual(browser);
});

function readFolder(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const scripts = names.filter((name) => name.endsWith(".ts"));
  return Object.fromEntries(
    scripts.map((name) => [name, readFileSync(path.join(folder, name), "utf8")]),
  );
}

it("finds no misnamed member in the built-in labs' correct solutions", () => {
  const solutions = builtInLabIds
    .flatMap((id) => [`${id}/solution`, `${id}/alternative`])
    .filter((name) => existsSync(path.join(root, "labs", name)));
  const missed = solutions.flatMap((name) => {
    const folder = path.join(root, "labs", name);
    const starter = readFolder(path.join(folder, "../starter"));
    const student = readOutline({
      ...starter,
      ...readFolder(path.join(folder, "../solution")),
      ...readFolder(folder),
    });
    const missing = findMissingMembers(readOutline(starter), student);
    // An alternative solution may drop the starter's helpers.
    const wrong = missing.filter(
      ({ wanted, found = wanted }) => name.endsWith("solution") || found.name !== wanted.name,
    );
    return wrong.map(
      ({ wanted, found }) =>
        `${name}: ${wanted.owner ?? wanted.scope}.${wanted.name} ${found?.name}`,
    );
  });
  expect(solutions.length).toBeGreaterThan(20);
  expect(missed).toEqual([]);
});
