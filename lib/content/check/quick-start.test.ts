import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { projectPath } from "../files/root";
import { checkContent } from "./check-content";

test.each([
  ["en", "authoring-quick-start.md"],
  ["zh", "authoring-quick-start.zh.md"],
])("the %s quick start's quiz and scene work in a Markdown lesson", async (language, page) => {
  const guide = readFileSync(projectPath("docs", page), "utf8");
  const quiz = /^questions:[^`]*/m.exec(guide)![0];
  const scene = /^<Scene [^]*?^<\/Scene>/m.exec(guide)![0];
  const { issues } = await checkContent(
    memoryFiles({
      "content/course.yaml": `languages: [${language}]\nmodules:\n  - { id: time, title: Time, lessons: [clocks] }\n`,
      [`content/time/clocks/${language}.md`]: `# Clocks\n\n${scene}\n`,
      "content/time/clocks/quiz.yaml": quiz,
    }),
  );
  expect(issues).toEqual([]);
});
