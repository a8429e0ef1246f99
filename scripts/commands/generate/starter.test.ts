import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { sampleStarter } from "../../shared/templates/lab-files";
import { beginStarters, starterOf } from "./starter";

it("keeps a solution's signatures, their comments and their types, and nothing of the answer", () => {
  const solution = `import type { Pod } from "@reconcile/api";
import { round } from "./given";

export type Surge = number | string;

const percent = 100;
function share(text: string): number {
  return parseInt(text, 10) / percent;
}

// The trick is to multiply first.
/** How many more. */
export function more(surge: Surge, pods: Pod[]): { count: number } {
  return { count: round(share(String(surge)) * pods.length) };
}
`;
  expect(starterOf(solution)).toBe(`import type { Pod } from "@reconcile/api";

export type Surge = number | string;

/** How many more. */
export function more(surge: Surge, pods: Pod[]): { count: number } {
  throw new Error("not written yet: more");
}
`);
});

it("keeps a class's public members, and leaves out the private ones", () => {
  const solution = `import { Base, Heap } from "./given";

/** Stage 1. */
export class Queue<T> extends Base<{ size: number }> {
  readonly name: string;
  /** For the trace. */
  protected adds = 0;
  readonly #heap = new Heap<T>();
  private dirty = new Set<T>();

  constructor(name: string) {
    super({ size: 0 });
    this.name = name;
  }

  get length(): number {
    return this.#heap.size;
  }

  /** Adds it once. */
  async add(item: T): Promise<void> {
    this.#push(item);
  }

  readonly has = (item: T): boolean => this.dirty.has(item);

  onStart(): void {}

  #push(item: T): void {
    this.#heap.push(item);
  }
}
`;
  expect(starterOf(solution)).toBe(`import { Base, Heap } from "./given";

/** Stage 1. */
export class Queue<T> extends Base<{ size: number }> {
  readonly name: string;

  /** For the trace. */
  protected adds = 0;

  constructor(name: string) {
    super({ size: 0 });
    throw new Error("not written yet: Queue.constructor");
  }

  get length(): number {
    throw new Error("not written yet: Queue.length");
  }

  /** Adds it once. */
  async add(item: T): Promise<void> {
    throw new Error("not written yet: Queue.add");
  }

  readonly has = (item: T): boolean => {
    throw new Error("not written yet: Queue.has");
  };

  onStart(): void {}
}
`);
});

it("blanks a function that is assigned to a constant", () => {
  expect(starterOf("/** Doubles. */\nexport const twice = (n: number): number => 2 * n;")).toBe(
    '/** Doubles. */\nexport const twice = (n: number): number => {\n  throw new Error("not written yet: twice");\n};\n',
  );
});

it.each([
  "export const two = 2;",
  "export { one as uno };",
  "export function open() {",
  "const steps = { add: () => 1 }; export type Step = keyof typeof steps;",
])("makes no starter of a solution with `%s`", (more) =>
  expect(starterOf(`export function one() { return 1; }\n${more}`)).toBeUndefined(),
);

it("replaces the sample and what is missing, and never what an author wrote", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-starter-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const code = "export function one(): number {\n  return 1;\n}\n";
  const texts = {
    "solution/sample.ts": code,
    "solution/missing.ts": code,
    "solution/own.ts": code,
    "solution/given.ts": code,
    "solution/queue.ts": "export const queue = [];\n",
    "starter/sample.ts": sampleStarter,
    "starter/own.ts": "// Mine.\n",
  };
  for (const name of ["solution", "starter"]) mkdirSync(path.join(folder, name));
  for (const [file, text] of Object.entries(texts)) writeFileSync(path.join(folder, file), text);
  const files = ["sample", "missing", "own", "given", "queue"].map((name) => ({
    path: `${name}.ts`,
    readonly: name === "given",
  }));
  expect(beginStarters(folder, { files })).toEqual({
    written: ["starter/sample.ts", "starter/missing.ts"],
    left: ["starter/queue.ts"],
  });
  const starter = (name: string) => readFileSync(path.join(folder, "starter", name), "utf8");
  expect(starter("sample.ts")).toContain("not written yet: one");
  expect(starter("own.ts")).toBe("// Mine.\n");
});

it("keeps the unexported declarations that the starter still uses, and no others", () => {
  const kept = ["type Key = string;", "interface Entry { key: Key }", "const limit = 3;"];
  const dropped = ["type Cache = Entry[];", "const entry = 1;"];
  const solved = "export function add(entry: Entry, most = limit) { const cache: Cache = []; }";
  const starter = starterOf([...kept, ...dropped, solved].join("\n"));
  expect(starter?.split("\n\n").slice(0, -1)).toEqual(kept);
});
