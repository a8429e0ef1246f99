import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { projectPath } from "../files/root";
import { checkContent } from "../assemble/check-content";
import { readOwnLesson } from "../testing/own-lesson";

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

test.each(["authoring-quick-start.md", "authoring-quick-start.zh.md"])(
  "the component in %s works",
  async (page) => {
    const guide = readFileSync(projectPath("docs", page), "utf8");
    const { issues, lesson } = await readOwnLesson({
      "drift.tsx": /^import \{ useState[^`]*/m.exec(guide)![0],
      "en.mdx": `# Clocks\n\n${/^import Drift[^`]*/m.exec(guide)![0]}`,
    });
    expect(issues).toEqual([]);
    expect(lesson?.bundle?.script?.code).toContain("perDay:2");
  },
);

test("the examples in the guide to missions make a valid mission", async () => {
  const guide = readFileSync(projectPath("docs", "authoring-missions.md"), "utf8");
  const block = (start: string) => new RegExp(`^${start}[^]*?(?=^\`{3})`, "m").exec(guide)![0];
  const folder = "content/network/service/missions/no-endpoints";
  const { issues } = await checkContent(
    memoryFiles({
      "content/course.yaml":
        "languages: [en]\nmodules:\n  - { id: network, title: Network, lessons: [service] }\n",
      "content/network/service/en.md": "# Services\n\nText.\n",
      [`${folder}/mission.yaml`]: ["title:", "rules:", "review:", "trigger:"].map(block).join(""),
      [`${folder}/en.mdx`]: `${block("Visitors can't")}\n## Next time {#prevention}\n\nSet a quota.\n`,
    }),
  );
  expect(issues).toEqual([]);
});
