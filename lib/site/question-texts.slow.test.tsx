import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { stringify } from "yaml";
import { findDifference } from "@/lib/classes/model/compare-questions";
import { withImages } from "@/lib/classes/model/question-images";
import { examContent } from "@/lib/classes/testing/exams";
import { checkContent } from "@/lib/content/assemble/check-content";
import { memoryFiles } from "@/lib/content/files/files";
import { checkGenerators } from "@/lib/content/generators/check";
import { builtFile } from "@/lib/content/files/built-files";
import { stampedProject } from "@/lib/content/testing/stamped";
import type { ExamQuestion, Lesson } from "@/lib/content/model/types";
import type { Generated, Question } from "@/lib/contract/generated-question";
import { generator } from "@/lib/contract/generator";
import { renderQuestionText } from "@/lib/ui/question-generators/markup";
import { renderText } from "@/lib/ui/quiz/rich-text";

const folder = "content/basics/loop";
const manifest = "How many?\n\n```yaml\nspec:\n  name: 'a'\n```";
const inBoth = (text: string) => ({ en: text, zh: text });
const drawImage = (text: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9">${text}</svg>`;
const encodeImage = (text: string) => btoa(drawImage(text));
const stripTags = (html: string) =>
  html
    .replace(/<[^>]*>/g, "")
    .replaceAll("&lt;", "<")
    .replaceAll("&gt;", ">")
    .replaceAll("&amp;", "&");

/** Builds a course with one question, whose English prompt starts in line 4. */
async function build(prompt: string, { explanation = "Yes", examOnly = false, images = {} } = {}) {
  const options = ["a", "b"].map((id) => ({
    id,
    text: inBoth(id),
    correct: id === "a",
    explanation: inBoth(explanation),
  }));
  const questions = [{ id: "what", prompt: { en: prompt, zh: "问" }, examOnly, options }];
  const files = stampedProject();
  files[`${folder}/quiz.yaml`] = stringify({ questions }, { lineWidth: 0 });
  for (const [name, text] of Object.entries<string>(images))
    files[`${folder}/${name}`] = drawImage(text);
  const content = await checkContent(memoryFiles(files));
  const { quiz } = content.built.get(builtFile.lesson("loop", "en")) as Lesson;
  return { ...content, html: renderToStaticMarkup(renderText(quiz[0]?.prompt ?? "", "en")) };
}

it("keeps a listing's lines and quotes, and highlights it", async () => {
  const { html, issues } = await build(manifest);
  expect(issues).toEqual([]);
  expect(stripTags(html)).toContain("spec:\n  name: 'a'");
  expect(html).toContain("tok-string");
});

it.each([
  ["Isn't it $f'(4n)$?", /Isn’t.*x-tex">f&#x27;\(4n\)/],
  ["Is it \\(x_1\\)?", /x-tex">x_1/],
  ["**Not** [this](lesson:loop)", /<strong>Not<.*href="\/en\/learn\/loop"/],
  ["Steps:\n1. a\n2. b", /<ol>\s*<li>a/],
  ["| a | b |\n|-|-|\n| 1 | 2 |", /<td>2/],
])("shows %j as a lesson does", async (prompt, html) => {
  expect(await build(prompt)).toMatchObject({ issues: [], html: expect.stringMatching(html) });
});

const literal = [
  "<name> in List<Pod>",
  "{a} and {{ .Values.b }}",
  "*/5 * * * *",
  "a_b_c",
  "$5 or $10 in $HOME/$USER",
  "1. First",
  "# of pods",
  "> 5",
  "- 1",
];

it.each([...literal, "__init__ in <b>C:\\*</b> &amp;"])("shows %j as written", async (prompt) => {
  const { html, issues } = await build(prompt);
  expect([stripTags(html), issues]).toEqual([prompt, []]);
});

it.each(literal)("shows %j as written beside Markdown", async (prompt) => {
  expect(stripTags((await build(`${prompt} is **it**`)).html)).toBe(`${prompt} is it`);
});

it.each([
  ["a\n\n$\\nope$", "formula-invalid", 7],
  ["a\n\n![Ring](lost.png)", "image-file", 7],
  ["a\n\n```mermaid\ngraph LR\n```", "markup-literal", 7],
  ["a ```yaml b ```", "markup-literal", 4],
  ["[a](lesson:lost)", "reference-unknown", 4],
])("reports %j at its line", async (prompt, code, line) => {
  expect((await build(prompt)).issues).toMatchObject([{ file: `${folder}/quiz.yaml`, code, line }]);
});

it("publishes a quiz's image, and refuses one that is too large", async () => {
  const { html, images, issues } = await build("![Ring](a.svg)", { images: { "a.svg": "ring" } });
  expect(issues).toEqual([]);
  expect(html).toContain(`src="${images[0]!.address}"`);
  const large = await build("![Ring](a.svg)", { images: { "a.svg": " ".repeat(2e6) } });
  expect(large.issues).toMatchObject([{ level: "error", code: "image-file" }]);
});

it("sends an exam's image only with the text that shows it", async () => {
  const { built, images, issues } = await build("![Ring](secret.svg) <!-- secret -->", {
    examOnly: true,
    explanation: "![Why](why.svg)",
    images: { "secret.svg": "ring", "why.svg": "why" },
  });
  expect([images, issues]).toEqual([[], []]);
  const written = (built.get(builtFile.examQuestions) as ExamQuestion[])[0]!;
  const drawn = await generator({ section: "", draw: () => written.draft }).generate(1);
  const stored = JSON.stringify(drawn.question);
  expect(stored).not.toMatch(/secret|base64/);

  const scope = { examContent: { ...examContent, images: async () => written.images } };
  const question = await withImages(scope, written.id, drawn.question);
  expect(renderToStaticMarkup(renderQuestionText(question.prompt, "en"))).toContain(
    encodeImage("ring"),
  );
  expect(JSON.stringify(question)).not.toContain(encodeImage("why"));
  expect(question.prompt.digests).toBeUndefined();
  const solution = await withImages(scope, written.id, drawn.solution);
  expect(JSON.stringify(solution)).toContain(encodeImage("why"));

  const { prompt } = await withImages({ examContent }, written.id, drawn.question);
  expect(renderToStaticMarkup(renderQuestionText(prompt, "en"))).toContain("Missing image: Ring");
});

it("tells a corrected key from one whose question is also written differently", async () => {
  async function draw(prompt: string, images = {}) {
    const { built } = await build(prompt, { images });
    const { draft } = (built.get(builtFile.examQuestions) as ExamQuestion[])[0]!;
    return generator({ section: "", draw: () => draft }).generate(1);
  }
  // One unchanged language is enough, so the papers differ in Chinese.
  function comparePaper(prompt: Question["prompt"], today: Generated) {
    const question = { ...today.question, prompt: { ...prompt, zh: "旧" } };
    const solution = { ...today.solution, answer: "the old key" };
    return findDifference("lesson/question", { question, solution }, today);
  }
  const today = await draw("Isn't it $4n$?");
  expect(comparePaper(inBoth("Isn’t it $4n$?"), today)).toBe("key");
  const recompiled = { ...today.question.prompt, rich: { en: ["other markup"] } };
  expect(comparePaper(recompiled, today)).toBe("key");
  expect(comparePaper(recompiled, await draw("Isn't it $5n$?"))).toBe("key-and-prompt");

  const { question } = await draw("![Map](a.svg)", { "a.svg": "ring" });
  const redrawn = await draw("![Map](a.svg)", { "a.svg": "star" });
  expect(comparePaper(question.prompt, redrawn)).toBe("key-and-prompt");
});

it("keeps the lines of a listing in a generated question, or in an earlier release's paper", () => {
  const html = renderToStaticMarkup(renderQuestionText(inBoth(manifest), "en"));
  expect(html).toMatch(/^How many\?[^`]*<pre.*spec:\n {2}name[^`]*$/);
});

it.each([
  ["$n^2$", "formula-invalid"],
  ["![Ring](a.svg)", "markup-literal"],
])("warns that a generator cannot show %s", async (prompt, code) => {
  const options = ["a", "b"].map((value) => ({ value, reason: "Yes" }));
  const made = generator({
    section: "",
    draw: (random) => ({ given: [String(random.int(0, 99))], prompt, answer: "a", options }),
  });
  expect(await checkGenerators([{ file: "a.ts", generator: made }], ["en"])).toMatchObject([
    { code },
  ]);
});
