/** A small course with a marker in each of its secrets. */
import { stringify } from "yaml";
import type { SourceFiles } from "@/lib/contract/report";

/** Each is in a comment, a local name or a text, and in no other file. */
export const markers = {
  solution: "zqxSolution",
  borrowed: "zqxBorrowed",
  hiddenCase: "987001",
  hint: "zqxHint",
  debrief: "zqxDebrief",
  question: "zqxQuestion",
  draft: "zqxDraft",
};

export type Secret = keyof typeof markers;

const writeFunction = (name: string, result: string, marker = "result") =>
  `// It returns ${marker}.
export function ${name}(n: number): number {
  const ${marker} = ${result};
  return ${marker};
}
`;

/** The solution of the lab `first`. The other labs borrow twice.ts. */
export const firstSolution: SourceFiles = {
  "twice.ts": writeFunction("twice", "2 * n", markers.borrowed),
  "half.ts": writeFunction("half", "n / 2", markers.solution),
};

const hiddenCases = `export const cases = [${markers.hiddenCase}];\n`;
const borrowing = {
  files: [{ path: "more.ts" }, { path: "twice.ts", readonly: true, from: "first/solution" }],
  buildsOn: ["first"],
};

const writeFirstTest = (imports: string, cases: string) => `import { half } from "./half";
import { twice } from "./twice";
${imports}
it("halves and doubles", () => {
  for (const n of ${cases}) expect([half(n), twice(n)]).toEqual([n / 2, 2 * n]);
});
`;

const writeSuite = (id: string, imports: string, cases: string) =>
  `import { suite } from "@/lib/grader/harness/api";
import { twice } from "../first/solution/twice";
${imports}
export default suite((lab) =>
  lab.group("work", "Stage 1: work", () =>
    lab.test("work.${id}", "Doubles", (t) => {
      for (const n of ${cases}) t.expect(t.student.more.more(n), "The result").toBe(twice(n));
    }),
  ),
);
`;

const labs: SourceFiles = {
  "first/README.md": "# First\n\nHalve and double.\n",
  "first/starter/twice.ts": writeFunction("twice", "n"),
  "first/starter/half.ts": writeFunction("half", "n"),
  "first/starter/cases.ts": hiddenCases,
  "first/solution/twice.ts": firstSolution["twice.ts"]!,
  "first/solution/half.ts": firstSolution["half.ts"]!,
  "first/starter/work.test.ts": writeFirstTest("", "[4]"),
  "first/starter/work.hidden.test.ts": writeFirstTest('import { cases } from "./cases";', "cases"),

  "second/README.md": "# Second\n\nDouble again.\n",
  "second/lab.ts": `export default ${JSON.stringify(borrowing)};`,
  "second/starter/more.ts": writeFunction("more", "n"),
  "second/solution/more.ts": writeFunction("more", "2 * n"),
  "second/work.test.ts": `import { more } from "./more";
it("doubles", () => expect(more(4)).toBe(8));`,

  "third/instructions/en.mdx": "## Stage 1 · Work\n\nDouble once more.\n",
  "third/lab.ts": `import { defineLab } from "@/lib/contract/lab";
export default defineLab(${JSON.stringify({
    ...borrowing,
    id: "third",
    title: "Third",
    summary: "Double once more.",
    stages: { work: 5 },
    points: 10,
    startsAt: "work.visible",
  })});`,
  "third/starter/more.ts": writeFunction("more", "n"),
  "third/solution/more.ts": writeFunction("more", "2 * n"),
  "third/cases.ts": hiddenCases,
  "third/tests.ts": writeSuite("visible", "", "[4]"),
  "third/hidden.ts": writeSuite("hidden", 'import { cases } from "./cases";', "cases"),
};

const writeMission = (examOnly: boolean) =>
  stringify({
    title: "Too few pods",
    summary: "The shop is slow.",
    examOnly,
    minutes: 2,
    difficulty: "easy",
    cluster: { nodes: 1 },
    setup: ["kubectl create deployment web --image=web"],
    solution: ["kubectl scale deployment web --replicas=3"],
    goals: [{ text: "Three pods are ready", check: 'size(readyPods("app=web")) == 3' }],
  });

const writeStory = (hint: string, debrief: string) =>
  `Run three pods.\n\n## Where to look {#hint-1}\n\n${hint}\n\n## What to remember {#debrief}\n\n${debrief}\n`;

const question = {
  id: "secret",
  examOnly: true,
  prompt: `Which is ${markers.question}?`,
  options: [
    { id: "a", text: "This one", correct: true, explanation: "It is." },
    { id: "b", text: "That one", explanation: "It is not." },
  ],
};

export const draftFile = "content/numbers/later/en.md";
export const writeDraft = (isDraft: boolean): string =>
  `---\ndraft: ${isDraft}\n---\n\n# Later\n\nThis is ${markers.draft}.\n`;

const lessons = [{ id: "counting", labs: ["first", "second", "third"] }, { id: "later" }];
const lesson = "content/numbers/counting";

export const markedCourse: SourceFiles = {
  "content/course.yaml": stringify({ modules: [{ id: "numbers", title: "Numbers", lessons }] }),
  [`${lesson}/en.md`]: "# Counting\n\nA counter counts.\n",
  [`${lesson}/quiz.yaml`]: stringify({ questions: [question] }),
  [`${lesson}/missions/homework/mission.yaml`]: writeMission(false),
  [`${lesson}/missions/homework/en.mdx`]: writeStory("Count the pods.", markers.debrief),
  [`${lesson}/missions/examined/mission.yaml`]: writeMission(true),
  [`${lesson}/missions/examined/en.mdx`]: writeStory(markers.hint, "Scale it."),
  [draftFile]: writeDraft(true),
  ...Object.fromEntries(Object.entries(labs).map(([file, text]) => [`labs/${file}`, text])),
};
