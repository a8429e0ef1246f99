import { describe, expect, it } from "vitest";
import { languageHintLimits, formatLanguageHint } from "../../contract/language-hint";
import { childMessage } from "../server/messages";
import { languageHintTable } from "./table";
import { compiles, findHintsIn, withFixes } from "./testing/found";

const parameters =
  "xs: string[], ns: number[], m: Map<string, number>, s: Set<string>, " +
  "d: Record<string, string>, name: string, n: number, any: Any";
const head = `export async function f(${parameters}) {\n`;
const inFunction = (body: string): string => `${head}${body}\n}`;

/** A student's code, and the result of its quick fixes. */
const fixes: Record<string, readonly (readonly [string, string])[]> = {
  syntax: [
    ["return xs[n:]", "return xs.slice(n)"],
    [
      "const a = xs[:len(xs)] if len(xs) else None",
      "const a = xs.length ? xs.slice(0, xs.length) : undefined",
    ],
    ["xs = append(xs, any[n:]...)", "xs.push(...any.slice(n))"],
    ["return xs[:n]", "return xs.slice(0, n)"],
    ["return any.list[1:len(xs) - 1]", "return any.list.slice(1, xs.length - 1)"],
    ["return xs[::-1]", "return xs.toReversed()"],
    ["a := n\nreturn a", "const a = n\nreturn a"],
    ["a := n\na++", "let a = n\na++"],
    ["const a := n", "const a = n"],
    ["a, b := 1, 2", "const [a, b] = [1, 2]"],
    ["id, err := await any.create()", "const id = await any.create()"],
    ["var a []string", "let a: string[] = []"],
    ["var a int = 3", "let a: number = 3"],
    ['a := []string{"x"}', 'const a = ["x"]'],
    ["a := map[string]int{}", "const a = new Map<string, number>()"],
    ["any(Config{image: name})", "any({image: name})"],
    ["a := make([]string, 0)", "const a = []"],
    ["a := make([]int, n)", "const a = Array.from({ length: n }, () => 0)"],
    ["if n > 0 {\n  n--\n}", "if (n > 0) {\n  n--\n}"],
    ["if (n > 0) && (n < 9) {\n}", "if ((n > 0) && (n < 9)) {\n}"],
    ["if n > 0: return 1", "if (n > 0) { return 1 }"],
    [
      "  if n > 0 and name is not None:\n    n = 1 # one\n  elif not xs:\n    pass\n  else:\n    n = 2\n  return n",
      "  if (n > 0 && name !== undefined) {\n    n = 1 // one\n  }\n  else if (xs.length === 0) {\n    // nothing to do\n  }\n  else {\n    n = 2\n  }\n  return n",
    ],
    ["while (n > 0):\n  n -= 1", "while (n > 0) {\n  n -= 1\n}"],
    ["for x in xs:\n  any(x)", "for (const x of xs) {\n  any(x)\n}"],
    [
      "for _ in range(any.create): any(any.delete)",
      "for (let i = 0; i < any.create; i++) { any(any.delete) }",
    ],
    ["for _ in range(n):\n  any()", "for (let i = 0; i < n; i++) {\n  any()\n}"],
    ["for i in range(n, 0, -1): any(i)", "for (let i = n; i > 0; i += -1) { any(i) }"],
    ["for i, x in enumerate(xs): any(x)", "for (const [i, x] of xs.entries()) { any(x) }"],
    ["for k, v in d.items(): any(k)", "for (const [k, v] of Object.entries(d)) { any(k) }"],
    ["for (k, v) in m.items(): any(k)", "for (const [k, v] of m.entries()) { any(k) }"],
    ["for i := 0; i < len(xs); i++ {\n}", "for (let i = 0; i < xs.length; i++) {\n}"],
    ["for _, x := range xs {\n}", "for (const x of xs) {\n}"],
    ["for k, v := range m {\n}", "for (const [k, v] of m.entries()) {\n}"],
    ["for i := range xs {\n}", "for (let i = 0; i < xs.length; i++) {\n}"],
    ["for range n {\n}", "for (let i = 0; i < n; i++) {\n}"],
    ["for n > 0 {\n}", "while (n > 0) {\n}"],
    ["for {\n}", "while (true) {\n}"],
    [
      "for at := range any.list {\nany.list[at]++\n}",
      "for (let at = 0; at < any.list.length; at++) {\nany.list[at]++\n}",
    ],
    ["if _, ok := s[name]; !ok {\n}", "if (!s.has(name)) {\n}"],
    ["return name not in (await any())", "return !(await any()).includes(name)"],
    ["def g(a: int, b=2) -> int:\n  return a", "function g(a: number, b = 2) {\n  return a\n}"],
    ["func g(a, b int, c []string) int {\n}", "function g(a: number, b: number, c: string[]) {\n}"],
    ["any(func(a string) bool {\n})", "any((a: string) => {\n})"],
    ["any(lambda a, b: a + b)", "any((a, b) => a + b)"],
    [
      "class A:\n  def __init__(self, a):\n    self.a = a",
      "class A {\n  constructor(a) {\n    this.a = a\n  }\n}",
    ],
    ["type A struct {\n}", "interface A {\n}"],
    ["return n or 1", "return n || 1"],
    ["return not n > 1", "return !(n > 1)"],
    ["return name not in xs", "return !xs.includes(name)"],
    ["return name not in s", "return !s.has(name)"],
    ["return any is name", "return any === name"],
    ["return 1 if n > 0 else 2", "return n > 0 ? 1 : 2"],
    ["return [x + name for x in xs if x]", "return xs.filter((x) => x).map((x) => x + name)"],
    ["return {x: 1 for x in xs}", "return Object.fromEntries(xs.map((x) => [x, 1]))"],
    ["return all(x > 1 for x in ns)", "return ns.map((x) => x > 1).every(Boolean)"],
    ['return f"a {name}"', "return `a ${name}`"],
    ["return {**d, any.key: 1}", "return {...d, [any.key]: 1}"],
    ["# don't use len(xs)", "// don't use len(xs)"],
    ['"""Uses\nlen(xs)."""', "/* Uses\nlen(xs). */"],
    ['raise ValueError("no")', 'throw new Error("no")'],
    [
      "try:\n  any()\nexcept Exception as e:\n  raise e",
      "try {\n  any()\n}\ncatch (e) {\n  throw e\n}",
    ],
    ["del m[name]", "m.delete(name)"],
    ["go any()", "void any()"],
  ],
  name: [
    ["return len(xs)", "return xs.length"],
    ["return len(m) + len(d)", "return m.size + Object.keys(d).length"],
    ["return len(await any())", "return (await any()).length"],
    ["return `${len(xs)}`", "return `${xs.length}`"],
    ["return max(0, n - len(xs))", "return Math.max(0, n - xs.length)"],
    ["return min(ns)", "return Math.min(...ns)"],
    ["return math.Max(n, 0)", "return Math.max(n, 0)"],
    ["return sum(ns)", "return ns.reduce((sum, n) => sum + n, 0)"],
    ["return sorted(xs)", "return xs.toSorted()"],
    ["return str(n) + int(name)", "return String(n) + Number(name)"],
    ["return sorted(ns, reverse=False)", "return ns.toSorted((a, b) => a - b)"],
    ["return sorted(any)", "return any.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0))"],
    ["return max(xs)", "return xs.reduce((a, b) => (b > a ? b : a))"],
    ["return list(m)", "return [...m.keys()]"],
    ["return bool(xs)", "return (xs.length > 0)"],
    ['return float("-inf")', "return -Infinity"],
    ["return math.log(n, 2)", "return (Math.log(n) / Math.log(2))"],
    ['return nil, errors.New("no")', 'throw new Error("no")'],
    [
      "for (_ in range(len(xs) - n)) xs.pop()",
      "for (let i = 0, end = xs.length - n; i < end; i++) xs.pop()",
    ],
    ["const i = 1\nfor (_ in range(n)) any(i)", "const i = 1\nfor (let j = 0; j < n; j++) any(i)"],
    ["return set()", "return new Set()"],
    ["return range(n)", "return Array.from({ length: n }, (_, i) => i)"],
    ["for (i in range(n)) any(i)", "for (let i = 0; i < n; i++) any(i)"],
    ["for (x in any.list) any(x)", "for (const x of any.list) any(x)"],
    ["return [None, nil, True, False]", "return [undefined, undefined, true, false]"],
    ["return name, nil", "return name"],
    ["print(n)", "console.log(n)"],
    ['return fmt.Sprintf("%s-%d", name, n)', "return `${name}-${n}`"],
    ['return strings.HasPrefix(name, "a")', 'return name.startsWith("a")'],
    ["xs = append(xs, name)", "xs.push(name)"],
    ["xs.append(name)", "xs.push(name)"],
    ['return name.startswith("a")', 'return name.startsWith("a")'],
    ['return ", ".join(xs)', 'return xs.join(", ")'],
    ['return "{} pods".format(n)', "return `${n} pods`"],
    ['return d.get(name, "")', 'return (d[name] ?? "")'],
    ["return d.items()", "return Object.entries(d)"],
    ["return xs.length()", "return xs.length"],
    ["s.remove(name)", "s.delete(name)"],
    ["a = 1\nreturn a", "const a = 1\nreturn a"],
    ["a = 1\na += 1", "let a = 1\na += 1"],
    ["{ const a = 0 }\na = 1", "{ const a = 0 }\nconst a = 1"],
    ["a: int = 1", "let a: number = 1"],
    ["const a = 0;\na = n;", "let a = 0;\na = n;"],
    ["a, b = xs", "const [a, b] = xs"],
    ["class A {}\nreturn [A(), Map()]", "class A {}\nreturn [new A(), new Map()]"],
  ],
  meaning: [
    ["return name in xs", "return xs.includes(name)"],
    ["return name in m", "return m.has(name)"],
    ['return name in ("a", "b")', 'return ["a", "b"].includes(name)'],
    ["for (const x in xs) any(x)", "for (const x of xs) any(x)"],
    ["return xs == []", "return xs.length === 0"],
    ["return d != {}", "return Object.keys(d).length !== 0"],
    ["if (xs) any()", "if (xs.length > 0) any()"],
    ["if (n && !s) any()", "if (n && s.size === 0) any()"],
    [
      "const a = any.map(String)\nwhile (a) a.pop()",
      "const a = any.map(String)\nwhile (a.length > 0) a.pop()",
    ],
    ["return !!xs", "return xs.length > 0"],
    [
      "const a = any.list ?? []\nfor (const x in a) any(x)",
      "const a = any.list ?? []\nfor (const x of a) any(x)",
    ],
    ["if (!s[name]) s[name] = true", "if (!s.has(name)) s.add(name)"],
    ["switch (n) { case 1, 2: any() }", "switch (n) { case 1: case 2: any() }"],
    ["return xs[-1]", "return xs.at(-1)"],
    ["xs[-1] = name", "xs[xs.length - 1] = name"],
    ["m[name] = m[name] + 1", "m.set(name, m.get(name) + 1)"],
    ["delete(m, name)", "m.delete(name)"],
    ["return m.get(name, 0)", "return (m.get(name) ?? 0)"],
    ["return m.length", "return m.size"],
    ["return xs.pop(0)", "return xs.shift()"],
    ["ns.sort()", "ns.sort((a, b) => a - b)"],
    ["return 0 < n < 9", "return 0 < n && n < 9"],
    ["return xs + [name]", "return [...xs, ...[name]]"],
    ['return "%s!" % name', "return `${name}!`"],
    ["return d | { a: name }", "return { ...d, ...{ a: name } }"],
    ["return s - any", "return new Set([...s].filter((item) => !any.has(item)))"],
    ["return name, n", "return [name, n]"],
    ["const a = xs.length // 2;", "const a = Math.floor(xs.length / 2);"],
    ["return (n + 1) // 2", "return Math.floor((n + 1) / 2)"],
  ],
  suspected: [
    ["any.list.append(name)", "any.list.push(name)"],
    ["return any.labels.get(name)", "return any.labels[name]"],
    ["any.Create(name)", "any.create(name)"],
    ["any.list_pods()", "any.listPods()"],
    ["let a: int = 1", "let a: number = 1"],
  ],
};

describe.each(Object.entries(fixes))("a hint of the kind %s", (kind, cases) => {
  it.each(cases)("%j is corrected", (written, corrected) => {
    const text = inFunction(written);
    expect(findHintsIn(text).map(({ habit }) => habit.kind)).toContain(kind);
    expect(compiles(text), "only a habit of syntax keeps a file from compiling").toBe(
      kind !== "syntax",
    );
    const fixed = withFixes(text);
    expect(fixed).toBe(inFunction(corrected));
    expect([compiles(fixed), findHintsIn(fixed)]).toEqual([true, []]);
  });
});

it.each([
  ["if err != nil {\n}", "try { … } catch (error) {"],
  ["v, ok := m[name]", "const v ="],
  ["defer any()", "try { … } finally { any() }"],
  ["if (n) { a = 1 } else { a = 2 }\nreturn a", "let a; … a ="],
  ["const a = 1;\nany(n, image=name, a=a)", "{ image: name, a: a }"],
  ["return sorted(xs, key=any)", "xs.toSorted((a, b) => key(a) - key(b))"],
  ['return f"{n:.2f}"', "`${n:.2f}`"],
  ["switch name {\n}", "switch (name) {"],
  ["if v, ok := m[name]; ok {\n}", "const v = m.get(name); if (v !== undefined) {"],
  ["return not any.list", "!any.list"],
  ["return xs or ns", "||"],
  ["del any.list[0]", "delete any.list[0]"],
  ["try {}\nexcept KeyError:\n  any()", "catch (error) {"],
  ["xs.remove(name)", "if (xs.includes(name)) xs.splice(xs.indexOf(name), 1)"],
  ["return m.pop(name)", "m.get(name); m.delete(name)"],
  ['return name.strip("/")', 'name.replace(/…/, "")'],
  ["return max(ns, default=0)", "Math.max(...ns)"],
  ['return fmt.Sprintf("%.1f", n)', "`%.1f…`"],
  ["return name, err", "throw err"],
  ["function g(): Result { return name, false }", "return { …: name, …: false }"],
  ["return xs == ns", "deepEqual(xs, ns)"],
  ["return any.a.labels != any.b.labels", "!deepEqual(any.a.labels, any.b.labels)"],
])("%j gets advice, but no automatic fix", (written, write) => {
  expect(findHintsIn(inFunction(written))[0]).toMatchObject({ habit: { write }, fix: [] });
});

it("knows the classes of other files and of the API, and leaves their functions alone", () => {
  const imports =
    'import { Queue, Make } from "./given";\nimport { RpcError } from "@reconcile/api";\n';
  const found = findHintsIn(`${imports}Queue(); Make(); RpcError("a");`);
  expect(found.map(({ habit }) => habit.write)).toEqual(["new Queue()", 'new RpcError("a")']);
});

it("says where the habit is and what to write, in both languages", () => {
  const [found] = findHintsIn(inFunction("  return n - len(xs);"));
  expect(found?.habit).toMatchObject({
    at: { file: "own.ts", line: 2, column: 14 },
    section: "lists",
  });
  const { en, zh } = formatLanguageHint(found!.habit);
  expect(en).toMatch(
    /^Write “xs\.length” instead of “len\(xs\)”\. A list or a string has a “length”/,
  );
  expect(zh).toMatch(/^请把“len\(xs\)”改成“xs\.length”。列表和字符串的长度是“length”属性/);
});

describe("TypeScript that only resembles a habit", () => {
  it.each([
    'return "len(xs) and None" + `xs[1:] := ${n} nil` + /# not (x)/.source;',
    "// for x in xs: len(x)\n/* a := None */",
    "const len = (a: string[]) => a.length, max = 1, None = 0;\nreturn len(xs) + max + None;",
    "function range(a: number) { return [a]; }\nfor (const i of range(n)) any(i);",
    "return any.len() + any.self.range(1) + any.print(any.not, any.and, any.pass);",
    "class A { #a = 1; len() { return #a in this ? this.#a as number : 0; } }",
    "const self = any, pass = 1, and = 2, not = (a: number) => a;\nreturn self.a + not(and) + pass",
    "return {\n  if: 1,\n  for: 2,\n  else: 3,\n  try: 4,\n  class: 5,\n  lambda: 6,\n  None: 7,\n};",
    "interface A {\n  else: string;\n  for?: number\n  [key: string]: unknown\n}",
    "const isA = (a: unknown): a is string => true;\nlet b: (a: unknown) => a is string;",
    "let a: readonly [from: number, to: number] = [1, 2];\nreturn xs[n > 0 ? 1 : 2];",
    "if (n) any(); else if (name) any();\ndo { n-- } while (n > 0)\nfor await (const a of any) any(a);",
    "return name in d || 0 in xs || n in ns || name in any;",
    "for (const k in d) any(k);\nfor (const at in xs) any(xs[at]);",
    "function g(a?: string[], b: string[] | undefined = undefined) { return a ? !b : 0; }",
    "const a = any?.map(String);\nif (a) any();\nconst b = any.filter(n, name);\nif (b) any();",
    "{ const xs = any.first; if (xs) any(); }",
    "return xs === ns || any.a.spec === any.b.spec || d[-1];",
    "let a;\na = 1;\n{ const a = 2; any(a); }",
    "const a = { get(k: string) { return k; }, items: () => [] };\nreturn a.get(name) + a.items();",
    "const a = 5 // 5\nconst b = n // seconds\nany(n) // 2\nconst c = n; // 2",
    "{ var a = 0, [b] = ns; }\na = 1;\nb = 2;\nany(n = 2);",
    "const a: string[] = any.get(name);\nif (!a) return;\nconst b = n + 6 // 12",
    "xs.sort();\nreturn `${xs}` + xs + name.length;",
    "enum A { None, Some = None }\nreturn A.None;",
  ])("%j", (written) => {
    expect(compiles(inFunction(written))).toBe(true);
    expect(findHintsIn(inFunction(written))).toEqual([]);
    expect(findHintsIn(`${inFunction(written)}\n)`), "beside a syntax error").toEqual([]);
  });
});

it.each([
  "if n > 0) {\n}",
  'any(it is not empty", n);',
  "class A {\n  #a number;\n}",
  "class A {\n  a() {\n  len(): number {\n  }\n}",
])("does not take the typing error in %j for a habit", (written) => {
  expect([compiles(inFunction(written)), findHintsIn(inFunction(written))]).toEqual([false, []]);
});

it("has a reason in both languages for each hint, with the same code in both", () => {
  const codeIn = (text: string) => new Set(text.match(/`[^`]+`/g));
  for (const [id, { why }] of Object.entries(languageHintTable)) {
    expect(why.zh, id).toMatch(/\p{Script=Han}/u);
    expect(codeIn(why.zh), id).toEqual(codeIn(why.en));
  }
});

it.each([
  ["many", "len(a);".repeat(500)],
  ["long", `len(${"a + ".repeat(10_000)}a) := 1`],
  ["nested", `${"sorted(range(1, ".repeat(40)}2${"))".repeat(40)}`],
])("reports %s habits within the limits of the server's messages", (_, text) => {
  const found = findHintsIn(text);
  expect(found.length).toBeGreaterThan(0);
  expect(found.length).toBeLessThanOrEqual(languageHintLimits.count);
  const habits = found.map(({ habit }) => habit);
  expect(childMessage.safeParse({ type: "end", id: 1, fuel: 0, habits }).error).toBeUndefined();
});
