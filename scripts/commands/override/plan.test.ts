import { expect, it } from "vitest";
import { textIn, type Tree } from "../../shared/course/mirror";
import { overrideWarnings } from "../../shared/course/overrides";
import { remixOf } from "../../shared/course/remix";
import { treeOf } from "../../shared/course/testing";
import { planOverride, type Request } from "./plan";

const lesson = "content/client-go/workqueue/en.mdx";
const original = "One.\n\nTwo.\n\nThree.\n\nFour.\n";
const platform = treeOf({
  "content/course.yaml": "modules: [{ id: client-go, lessons: [{ id: workqueue }] }]",
  [lesson]: original,
  "content/client-go/workqueue/zh.mdx": "一。",
  "content/client-go/workqueue/quiz.yaml": "questions: []",
  "content/client-go/workqueue/predictions.ts": "export {};",
  "labs/workqueue/instructions/en.mdx": "Do it.",
  "labs/workqueue/hints/en.mdx": "## Think",
  "labs/workqueue/hints/zh.mdx": "## 想",
});
const updated = treeOf({ [lesson]: original.replace("Four", "Five") }, platform);
const fresh = treeOf({ "content/course.yaml": "languages: [en]\nmodules: [client-go]" });

function run(base: Tree, course: Tree, request: Request) {
  const { writes, lines, failed } = planOverride(base, course, request);
  return { course: new Map([...course, ...writes]), output: lines.join("\n"), failed };
}
const warnings = (base: Tree, course: Tree) =>
  overrideWarnings(base, course, remixOf(base, course)!.lessons).map(({ code }) => code);
const copied = run(platform, fresh, { action: "copy", id: "workqueue" }).course;
const edited = (word: string) => treeOf({ [lesson]: original.replace(word, "Mine") }, copied);

it("copies a lesson, a quiz or a lab's texts in the course's languages", () => {
  const copies = (...names: string[]) =>
    [
      ...planOverride(platform, fresh, { action: "copy", id: "workqueue", names }).writes.keys(),
    ].filter((file) => !file.includes("_originals"));
  expect(copies()).toEqual([lesson]);
  expect(copies("predictions")).toEqual(["content/client-go/workqueue/predictions.ts"]);
  expect(copies("quiz", "hints")).toEqual([
    "content/client-go/workqueue/quiz.yaml",
    "labs/workqueue/hints/en.mdx",
  ]);
  expect(textIn(copied, lesson)).toBe(original);
  expect(warnings(platform, copied)).toEqual([]);
});

it("never overwrites the author's file", () => {
  const { writes } = planOverride(updated, edited("One"), { action: "copy", id: "workqueue" });
  expect(writes.size).toBe(0);
});

it("warns when the original has changed, and shows only that change", () => {
  expect(warnings(updated, edited("One"))).toEqual(["override-outdated"]);
  const { output } = run(updated, edited("One"), { action: "diff" });
  expect(output).toContain("-Four.\n+Five.");
  expect(output).not.toContain("Mine");
});

it("merges a translation's stamps by section, although they are on neighboring lines", () => {
  const file = "content/client-go/workqueue/zh.mdx";
  const translation = (stamps: string, text: string) => {
    const lines = [...stamps].map((stamp, index) => `  s${index}: ${stamp.repeat(10)}\n`);
    return { [file]: `---\ntranslated:\n${lines.join("")}---\n\n${text}\n` };
  };
  const before = treeOf(translation("aaa", "一\n\n二\n\n三"), platform);
  const after = treeOf(translation("acc", "一\n\n二\n\n新"), platform);
  const bilingual = treeOf({ "content/course.yaml": "modules: [client-go]" });
  const { course } = run(before, bilingual, { action: "copy", id: "workqueue", names: ["zh"] });
  const mine = treeOf(translation("bba", "我\n\n二\n\n三"), course);

  const merged = run(after, mine, { action: "merge" });
  expect(textIn(merged.course, file)).toBe(translation("bbc", "我\n\n二\n\n新")[file]);
});

it("does not take Windows line endings for a change", () => {
  const checkedOut = [...copied].map(([file, bytes]) => [
    file,
    String(bytes).replaceAll("\n", "\r\n"),
  ]);
  expect(warnings(platform, treeOf(Object.fromEntries(checkedOut)))).toEqual([]);
});

it.each([
  ["merge", "Mine.\n\nTwo.\n\nThree.\n\nFive.\n"],
  ["accept", "Mine.\n\nTwo.\n\nThree.\n\nFour.\n"],
] as const)("ends the warning with --%s", (action, text) => {
  const { course } = run(updated, edited("One"), { action, id: "workqueue" });
  expect(textIn(course, lesson)).toBe(text);
  expect(warnings(updated, course)).toEqual([]);
});

it("changes nothing if both sides edited the same line", () => {
  const { course, failed } = run(updated, edited("Four"), { action: "merge" });
  expect(failed).toBe(true);
  expect(course).toEqual(edited("Four"));
});

function merge(base: string, mine: string, theirs: string) {
  const copy = run(treeOf({ [lesson]: base }, platform), fresh, {
    action: "copy",
    id: "workqueue",
  });
  const { course, failed } = run(
    treeOf({ [lesson]: theirs }, platform),
    treeOf({ [lesson]: mine }, copy.course),
    { action: "merge" },
  );
  return failed ? undefined : textIn(course, lesson);
}

it("merges a change into the right one of two similar places", () => {
  const block = (name: string, command = "get") => `${name}\n\n~~~\n${command}\n~~~\n\n`;
  const base = block("A") + block("B");
  const theirs = block("A") + block("B", "list");
  expect(merge(base, block("Mine") + base, theirs)).toBe(block("Mine") + theirs);
  expect(merge(base, block("A") + block("B", "watch"), theirs)).toBeUndefined();
});

it("merges a correction that both sides have made", () => {
  const corrected = original.replace("Two", "2");
  const theirs = `${corrected}\nFive.\n`;
  expect(merge(original, corrected, theirs)).toBe(theirs);
});

it("records the original of a copy that was made by hand", () => {
  const byHand = treeOf({ [lesson]: "Mine." }, fresh);
  expect(warnings(platform, byHand)).toEqual(["override-unrecorded"]);
  const { course } = run(platform, byHand, {
    action: "accept",
    id: "workqueue",
    names: ["en.mdx"],
  });
  expect(warnings(platform, course)).toEqual([]);
  expect(warnings(updated, course)).toEqual(["override-outdated"]);
});

it.each<[Request, string]>([
  [{ action: "copy", id: "workqeue" }, 'Did you mean "workqueue"?'],
  [{ action: "copy", id: "etcd" }, "List it in content/course.yaml first"],
  [{ action: "copy", id: "etcd", names: ["hints"] }, "Name its lab: mvcc-store"],
  [{ action: "copy", id: "workqueue", names: ["zh"] }, "not one of your course's languages"],
  [{ action: "copy", id: "workqueue", names: ["../x"] }, "It has en.mdx"],
  [{ action: "accept", id: "workqueue" }, "without --accept"],
])("refuses %j", (request, message) => {
  expect(() => planOverride(platform, fresh, request)).toThrow(message);
});
