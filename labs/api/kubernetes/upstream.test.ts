import { readFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import { root } from "@/scripts/root.mjs";

const file = path.join(import.meta.dirname, "upstream.type-test.ts");
const { options } = ts.parseJsonConfigFileContent(
  JSON.parse(readFileSync(path.join(root, "tsconfig.json"), "utf8")),
  ts.sys,
  root,
);

let last: ts.Program | undefined;

interface Change {
  readonly name: string;
  readonly from: string;
  readonly to: string;
}

/** What the compiler says of upstream.type-test.ts, with some of our files changed. */
function problems(changes: readonly Change[] = []): string[] {
  const host = ts.createCompilerHost(options);
  const original = host.getSourceFile.bind(host);
  host.getSourceFile = (source, ...rest) => {
    const change = changes.find(({ name }) => source === path.join(import.meta.dirname, name));
    if (!change) return last?.getSourceFile(source) ?? original(source, ...rest);
    const text = readFileSync(source, "utf8");
    expect(text).toContain(change.from);
    return ts.createSourceFile(
      source,
      text.replace(change.from, change.to),
      ts.ScriptTarget.ES2022,
    );
  };
  const program = ts.createProgram(
    [file],
    { ...options, incremental: false, noEmit: true, plugins: [] },
    host,
  );
  last ??= program;
  return ts
    .getPreEmitDiagnostics(program, program.getSourceFile(file))
    .map((d) => ts.flattenDiagnosticMessageText(d.messageText, "\n"));
}

test("every field of our types exists upstream, as optional and of a type that fits", () => {
  expect(problems()).toEqual([]);
});

const mistakes = [
  [
    "misspelt",
    "affinity.ts",
    "maxSkew:",
    "maxSkw:",
    "Pod.spec.topologySpreadConstraints[].maxSkw does not exist upstream",
  ],
  [
    "of another type",
    "node.ts",
    "sizeBytes?: number",
    "sizeBytes?: string",
    "Node.status.images[].sizeBytes has another type upstream",
  ],
  [
    "not as optional",
    "core.ts",
    "involvedObject:",
    "involvedObject?:",
    "Event.involvedObject is required upstream",
  ],
  [
    "a single value that is a list",
    "rbac.ts",
    "verbs: string[]",
    "verbs: string",
    "Role.rules[].verbs has another type upstream",
  ],
] as const;

/** All mistakes are made at once: each run of the compiler takes seconds. */
let found: string | undefined;

test.each(mistakes)("a field that is %s is named", (_, _name, _from, _to, problem) => {
  found ??= problems(mistakes.map(([, name, from, to]) => ({ name, from, to }))).join("\n");
  expect(found).toContain(problem);
});
