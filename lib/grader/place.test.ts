import { expect, test } from "vitest";
import { place, placeFailure } from "./place";

const starter = `export function start(node) {
  node.timer.reset();
}
export function campaign(node) {
  throw new Error("not written yet: campaign");
}
export function lead(node) {
  throw new Error("TODO");
}
function send(node, message) {
  node.net.send(message);
}
/** Stage 2. Sends a heartbeat. */
export function beat(node) {
  throw new Error("not written yet: beat");
}`;
const written = starter.replace(/throw.*campaign.*/, "node.timer.reset();\n  send(node, {});");

const sourcesOf = (text: string, original = starter, other = "") => ({
  lab: { files: [{ path: "raft.ts" }], starter: { "raft.ts": original, "other.ts": other } },
  files: { "raft.ts": text },
});
const at = (line: number) => ({ file: "raft.ts", line, column: 3 });

test("an exception in a given function of the student's file points to their call", () => {
  const frames = [at(12), at(6), at(2)];
  expect(placeFailure(sourcesOf(written), { code: "threw", at: at(12), frames })).toEqual({
    code: "threw",
    at: at(6),
    frames: [at(6)],
  });
});

test("a failure in given lines alone points nowhere", () => {
  const missingAwaits = [{ at: at(2), mistake: "call" as const }];
  const failure = { code: "threw" as const, at: at(12), frames: [at(12)], missingAwaits };
  expect(placeFailure(sourcesOf(written), failure)).toEqual({ code: "threw" });
});

test.each([
  ["a line that the starter has elsewhere", written, 5],
  ["a stub", starter, 5],
  ["an author's placeholder", starter, 8],
])("%s is the student's", (_, text, line) => {
  expect(place(sourcesOf(text), at(line))).toEqual({ at: at(line) });
});

test("a given line stays given when the student indents it differently", () => {
  expect(place(sourcesOf(written.replaceAll("  ", "\t")), at(12))).toEqual({});
});

const broken = "export function read(a) {\n  return a.b.c;\n}\n";
const stub = 'export function write() {\n  throw new Error("not written yet: write");\n}\n';

test.each([
  ["a lab that marks nothing", broken, "", 2],
  ["a lab that has stubs, but marks no stages", broken + stub, "", 2],
  ["a file that marks nothing, such as an open problem's", broken, starter, 2],
  ["a function that a stage's comment heads", `/** Stage 1. Repair it. */\n${broken}`, "", 3],
  ["a function with a TODO", `// TODO: repair it\n${broken}`, starter, 3],
  [
    "a method with a stage's comment",
    "class A {\n  a() {\n    b();\n    // Stage 1\n  }\n}",
    "",
    3,
  ],
])("an unchanged line keeps its failure in %s", (_, text, other, line) => {
  const { at: found, frames } = placeFailure(sourcesOf(text, text, other), {
    code: "threw",
    frames: [at(line)],
  });
  expect(found).toMatchObject({ file: "raft.ts", line });
  expect(frames).toHaveLength(1);
});

test.each([
  ["a given stage", `/** Stage 1 is given. */\n${broken}`, 3],
  ["a given call", "// Stage 1.\nfunction a() {\n  // Given. Keep it.\n  b();\n}", 4],
  ["another method", "class A {\n  // Stage 1.\n  a() {}\n  b() {\n    c();\n  }\n}", 5],
])("%s stays given beside code to repair", (_, text, line) => {
  expect(place(sourcesOf(text, text), at(line))).toEqual({});
});
