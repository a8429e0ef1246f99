import { describe, expect, test } from "vitest";
import { readOwnLesson } from "../testing/own-lesson";
import { memoryFiles } from "../files/files";
import { readProject } from "../read/project";
import { ownFilesRecord } from "./strictness";

const plainLesson = `# Clocks

#### Drift

## Skew

| a |
| - |
| b |

<Table>

| c |
| - |

</Table>

![](dot.svg)

\`\`\`java linenums="1"
int n;
\`\`\`

It needs need[i][j] of 2**20 pages.
`;

async function issuesOf(path: string, more: Record<string, string> = {}): Promise<string[]> {
  const [module, id] = path.split("/");
  const { issues } = await readProject(
    memoryFiles({
      "content/course.yaml": `languages: [en]\nmodules:\n  - { id: ${module}, title: M, summary: S, lessons: [${id}] }\n`,
      [`content/${path}/en.mdx`]: plainLesson,
      [`content/${path}/dot.svg`]: '<svg width="8" height="8"></svg>',
      ...more,
    }),
  );
  return [...new Set(issues.map(({ level, code }) => `${level} ${code}`))].sort();
}

test("the built-in course is refused for its style", async () => {
  expect(await issuesOf("state/etcd")).toEqual(
    [
      ...["code-language", "code-meta", "emphasis-literal", "file-missing"],
      ...["front-matter-missing", "heading-id", "heading-level", "image-alt"],
      ...["markup-literal", "table-caption"],
    ].map((code) => `error ${code}`),
  );
});

test.each([
  ["![A dot](data:image/png;base64,AAAA)", "image-file"],
  ["![A dot](lost.png)", "image-file"],
  ["<Table>\n\n| a |\n| - |\n\n</Table>", "table-caption"],
  ["[a](mailto:nobody)", "reference-unknown"],
  ["[a](<https://example.org/a b>)", "reference-unknown"],
  ["[a](#never)", "reference-unknown"],
])("the built-in course is refused for %j", async (text, code) => {
  const files = { "content/state/etcd/en.mdx": `# Clocks\n\n${text}` };
  expect(await issuesOf("state/etcd", files)).toContain(`error ${code}`);
});

test("the same text is fine in another lesson, and in a course's workspace", async () => {
  expect(await issuesOf("time/clocks")).toEqual([]);
  expect(await issuesOf("state/etcd", { [ownFilesRecord]: "[]" })).toEqual([]);
});

describe.each(["md", "mdx"])("in an own .%s lesson", (extension) => {
  const found = async (text: string) => {
    const { issues } = await readOwnLesson({ [`en.${extension}`]: `# Clocks\n\n${text}\n` });
    return issues.map(({ level, code, line }) => `${level} ${code} ${line}`);
  };

  test.each([
    ["[a](lesson:never)", "reference-unknown"],
    ["[a](lesson:locks#never)", "reference-unknown"],
    ['<Callout kind="loud">\n\nText\n\n</Callout>', "component-props"],
    ['```console replay="always"\n$ ls\n```', "code-meta"],
  ])("%j is still an error", async (text, code) => {
    expect(await found(text)).toEqual([`error ${code} 3`]);
  });

  test.each([
    ["[a](#never)", "reference-unknown"],
    ["[a](/docs/syllabus/)", "reference-unknown"],
    ["[a](../locks/en.md#never)", "reference-unknown"],
    ["[a](lesson:locks#quiz)", "reference-unknown"],
    ["![a](lost.png)", "image-file"],
    ["![a](https://example.org/a.png)", "image-file"],
    ['```c titel="a.c"\nint n;\n```', "code-meta"],
  ])("%j is a warning", async (text, code) => {
    expect(await found(text)).toEqual([`warning ${code} 3`]);
  });
});

test("an own lesson's quiz, predictions and translation need not follow our taste", async () => {
  const lesson = (title: string) => `---\ntitle: ${title}\nupdated: 2026-01-02\n---\n\n${title}\n`;
  const quiz = (right: string) => `questions:
  - id: first
    prompt: { en: Which?, zh: 哪个？ }
    options: [{ text: A }, { text: 12 ms }, { text: "O(n log n)" }, { text: ${right}, correct: true }]
`;
  const files = (right: string) => ({
    "content/course.yaml": "modules: [{ id: os, title: OS, lessons: [paging] }]\n",
    "content/os/paging/en.mdx": lesson("Paging"),
    "content/os/paging/zh.mdx": lesson("分页"),
    "content/os/paging/quiz.yaml": quiz(right),
  });
  const codes = async (right: string) =>
    (await readProject(memoryFiles(files(right)))).issues.map(({ code }) => code);

  expect(await codes("FIFO + LRU + CLOCK + MRU + LFU + ARC")).toEqual([]);
  expect(await codes("The oldest page")).toEqual(["translation-missing"]);
});
