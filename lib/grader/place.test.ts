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
}`;
const written = starter.replace(/throw.*campaign.*/, "node.timer.reset();\n  send(node, {});");

const sourcesOf = (text: string) => ({
  lab: { files: [{ path: "raft.ts" }], starter: { "raft.ts": starter } },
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
