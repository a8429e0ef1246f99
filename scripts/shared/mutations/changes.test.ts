import { expect, test } from "vitest";
import { changesOf, withLaterStages } from "./changes";

const changes = (solution: string, starter = "") =>
  changesOf({ starter: { "a.ts": starter }, solution: { "a.ts": solution } });
const inFunction = (body: string) =>
  changes(`async function f() { ${body} }`).map(({ id, text }) => [
    id.slice("a.ts f: ".length),
    text.slice("async function f() { ".length, -2),
  ]);

test.each([
  ["return a < b;", "a < b => a <= b", "return a <= b;"],
  ["return a && b && c;", "b => (dropped)", "return a && c;"],
  ["return a || b;", "a => (dropped)", "return b;"],
  ["if (a) return b;", "a => false", "if (false) return b;"],
  ["a(); b();", "a(); => (dropped)", "; b();"],
  ["await a();", "await a() => (not awaited)", "void a();"],
  ["await a();", "await a() => (error swallowed)", "await Promise.resolve(a()).catch(() => {});"],
  [
    "try { a(); } catch { b(); }",
    "catch { b(); } => (not caught)",
    "try { a(); } catch (error) { throw error; }",
  ],
  ["return a ?? 9;", "a ?? 9 => a ?? 10", "return a ?? 10;"],
  ['return a("Running");', 'a("Running") => a("changed")', 'return a("changed");'],
  ['return a("changed");', 'a("changed") => a("other")', 'return a("other");'],
  ["return a.some(b);", "a.some(b) => (every)", "return a.every(b);"],
  ["return deepCopy(a);", "deepCopy(a) => (no deepCopy)", "return (a);"],
])("`%s` has the change %s", (body, id, changed) => {
  expect(inFunction(body)).toContainEqual([id, changed]);
});

test("types, imports, log lines and sentences are not changed", () => {
  const source = `import { a } from "api"; type T = "one" | 2;
    function f() { this.#log.info("started", 1); return "two words"; }`;
  expect(changes(source)).toEqual([]);
});

test("lines that the starter has are not changed, however they are indented", () => {
  const starter = "const given = 1;\nfunction f() {\n  throw new Error();\n}";
  const solution = "  const given = 1;\nfunction f() {\n  return 2;\n}";
  expect(changes(solution, starter)).toMatchObject([
    { line: 3, id: "a.ts f: return 2; => return 3;" },
  ]);
});

test("ids are unique, and do not depend on line numbers", () => {
  const source = "class A { #b() { c(); c(); } }";
  const ids = ["a.ts #b: c(); => (dropped)", "a.ts #b: c(); => (dropped) [2]"];
  expect(changes(source).map(({ id }) => id)).toEqual(ids);
  expect(changes(`\n\n${source}`).map(({ id }) => id)).toEqual(ids);
});

test("a change knows the stages after the one that writes its line", () => {
  const solution = {
    "a.ts": "export function f() {\n  first();\n  // Stage 2\n  second();\n}\n",
  };
  const starter = { "a.ts": "export function f() {}\n" };
  const groups = ["one", "two", "three"].map((id) => ({ id, title: { en: id, zh: id } }));
  const lab = { groups, files: [{ path: "a.ts", stage: "one" }], starter };
  const staged = withLaterStages(lab, solution, changesOf({ starter, solution }));
  expect(staged.map(({ line, laterStages }) => [line, laterStages])).toEqual([
    [2, ["two", "three"]],
    [4, ["three"]],
  ]);
});
