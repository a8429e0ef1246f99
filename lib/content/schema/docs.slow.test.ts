import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { docsFiles, fillDocs } from "./docs";
import { projectPath } from "../files/root";
import { componentDocs } from "./components";
import { stampedProject } from "../testing/stamped";
import { checkContent } from "../assemble/check-content";

test.each(docsFiles)("%s is what the schemas say (else: npm run generate)", (file) => {
  const written = readFileSync(projectPath(file), "utf8");
  expect(written).toContain("<!-- generated: ");
  expect(written).toBe(fillDocs(written));
});

test("a changed schema makes the documentation stale", () => {
  expect(fillDocs("<!-- generated: lesson -->\nstale\n<!-- end -->")).not.toContain("stale");
});

test("an unknown part is named", () => {
  expect(() => fillDocs("<!-- generated: nothing -->\n<!-- end -->")).toThrow(/"nothing"/);
});

// <Cluster> needs a try-it in both languages, which read/missions.slow.test.ts covers. A tour needs its file, which tours/in-text.test.ts
// covers. The parts of a prediction cannot stand alone.
test.each(
  Object.entries(componentDocs).filter(
    ([name]) => !/^(Cluster|Tour|Break|Choice|Reply)$/.test(name),
  ),
)("the documented example of <%s> passes the check", async (name, { example }) => {
  const zh = "content/basics/loop/zh.mdx";
  const part = /^(Process|Store|Queue|Message|Words)$/.test(name)
    ? `<Diagram width="9" height="9" alt="a">\n${example}\n</Diagram>`
    : name === "Mistake"
      ? componentDocs.Exercise.example.replace("</Exercise>", (end) => `${example}\n\n${end}`)
      : example;
  const files = stampedProject();
  files[zh] = (files[zh] ?? "").replace("完。", () => part);
  // These have to be in both languages.
  const isShared = name === "Fold" || name === "Predict";
  if (isShared) files["content/basics/loop/en.mdx"] += `\n${part}\n`;
  files["content/glossary.yaml"] = (files["content/glossary.yaml"] ?? "").replace(
    "terms:\n",
    "terms:\n  - id: level-triggered\n    term: { en: a, zh: b }\n    definition: { en: a, zh: b }\n",
  );
  files["labs/views.ts"] =
    '  workqueue: { figure: () => import("./workqueue/view/figure.client") },\n';
  const { issues } = await checkContent(memoryFiles(files));
  expect(issues.filter(({ code }) => !isShared || code !== "translation-stale")).toEqual([]);
});

test("the lesson in the READMEs passes the check", async () => {
  const files = stampedProject();
  for (const [locale, readme] of Object.entries({ en: "README.md", zh: "README.zh.md" })) {
    const text = readFileSync(projectPath(readme), "utf8");
    const [, , example] = /^(`{3,})mdx\n([^]*?)^\1$/m.exec(text)!;
    files[`content/basics/loop/${locale}.mdx`] += `\n${example}`;
  }
  const { issues } = await checkContent(memoryFiles(files));
  expect(issues.filter(({ code }) => code !== "translation-stale")).toEqual([]);
});
