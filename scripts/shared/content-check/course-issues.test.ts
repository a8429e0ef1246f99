import { expect, it } from "vitest";
import { memoryFiles } from "@/lib/content/files/files";
import { formatIssue } from "@/lib/content/issues/issue";
import { readProject } from "@/lib/content/read/project";
import { addCourseIssues } from "./course-issues";

const prediction = (id: string): string =>
  `<Predict id="${id}" kind="number" answer="1">\n\nHow many?\n\n\`\`\`console\n$ echo 1\n1\n\`\`\`\n\nOne.\n\n</Predict>\n`;
const step = "1. [Put](https://github.com/etcd-io/etcd/blob/v3.6.0/kv.go#L1)\n";
const text = `---
title: A lesson
summary: It is short.
updated: 2026-01-02
objectives: [Read it]
---

See [the store](lesson:etcd).

## Revisions {#revisions}

${prediction("first")}
${prediction("second")}
## Read the source {#upstream}

${step.repeat(4)}
## In short {#summary}

- One
- Two
- Three
`;
const quiz = `questions:
  - id: first
    prompt: Which?
    options:
      - { id: a, text: This, correct: true, explanation: Right. }
      - { id: b, text: That, explanation: Wrong. }
`;

const manifest = "content/course.yaml";
const etcd = "content/state/etcd/en.mdx";
const overview = "content/orientation/kubectl-apply/en.mdx";
const code = "content/state/etcd/predictions.ts";

/** A checkout with two built-in lessons, and an instructor's own that follows none of the rules. */
const checkout: Readonly<Record<string, string>> = {
  [manifest]: `languages: [en]
modules:
  - { id: orientation, title: Start, summary: First., lessons: [{ id: kubectl-apply }] }
  - { id: state, title: State, summary: Second., lessons: [{ id: etcd }, { id: mine }] }
tracks: [{ id: short, title: Short, audience: Anyone., steps: [{ lesson: mine }] }]
`,
  "content/glossary.yaml": "terms: []\n",
  [etcd]: text,
  [overview]: text,
  [code]: "export const run = () => [];\n",
  "content/state/etcd/quiz.yaml": quiz,
  "content/orientation/kubectl-apply/quiz.yaml": quiz,
  "content/state/mine/en.md": "# Mine\n\nSee docs/kernel.md, and [this](lesson:etcd#revisions).\n",
  "docs/kernel.md": "",
  "tests/ops/released-lessons.json": '{ "etcd": "#revisions export:run" }',
};

async function findErrors(changed: Record<string, string>, named: string[] = []): Promise<string> {
  const files = memoryFiles({ ...checkout, ...changed });
  const { issues } = await readProject(files, named);
  const all = await addCourseIssues(files, issues, named);

  return all
    .filter(({ level }) => level === "error")
    .map(formatIssue)
    .join("\n");
}

it("holds no added lesson to the rules of the built-in course", async () => {
  expect(await findErrors({})).toBe("");
});

it.each([
  ["needs two predictions", etcd, prediction("second"), ""],
  ["over 20 minutes", etcd, "See ", "word ".repeat(4000)],
  ["hides this picture", etcd, "One.", '<Diagram width="9" height="9" alt="A" caption="A" />'],
  [
    "fold hides the walk",
    etcd,
    "## Read the source {#upstream}",
    '<Fold id="upstream" title="A">\n\nA\n\n</Fold>',
  ],
  ["lists 3 functions", etcd, step, ""],
  ["no link to a line", etcd, "#L1", ""],
  ["three to five points", etcd, "- Three\n", ""],
  ['"main" is a branch', etcd, "v3.6.0", "main"],
  ['en.mdx:8 error house-rule "kernel.md" is a guide', etcd, "See ", "See docs/kernel.md and "],
  ['a release had "#revisions"', etcd, "{#revisions}", "{#versions}"],
  ['a release had "export:run"', code, "run", "play"],
  ["Add a link to lesson:etcd", overview, "lesson:etcd", "lesson:mine"],
  ["etcd/quiz.yaml:3 error translation-missing", manifest, "[en]", "[en, zh]"],
  ["course.yaml:3 error translation-missing", manifest, "[en]", "[en, zh]"],
])("reports: %s", async (message, file, from, to) => {
  expect(await findErrors({ [file]: checkout[file]!.replace(from, to) })).toContain(message);
});

it("checks the tracks and the links that lead to a named lesson, and no other lesson", async () => {
  const changed = {
    [manifest]: checkout[manifest]!.replace("lesson: mine", "lesson: mien"),
    [etcd]: text.replace("## Revisions {#revisions}", ""),
    [overview]: text.replace("- Three\n", ""),
  };
  const errors = await findErrors(changed, ["etcd"]);

  expect(errors).toMatch(/course.yaml:5 error .*"mien"/);
  expect(errors).toMatch(/mine\/en.md:3 error .*no heading "revisions"/);
  expect(errors).not.toContain(overview);
});
