import { expect, test } from "vitest";
import { missionFiles } from "@/scripts/commands/new/mission-files";
import { memoryFiles } from "../files/files";
import { builtFile } from "../files/built-files";
import { stampedProject } from "../testing/stamped";
import { checkContent } from "./check-content";

test("a lab's prebuilt texts are used without reading its files", async () => {
  const files = memoryFiles({ ...stampedProject(), "labs/loop-lab/hints/en.mdx": "## A\n\n{" });
  const markdown = { instructions: "prebuilt", hints: "" };
  const texts = { instructions: { code: "prebuilt" }, hints: [], markdown };
  const { built, issues } = await checkContent(files, undefined, [], { prebuilt: () => texts });
  expect(issues).toEqual([]);
  expect(built.get(builtFile.labTexts("loop-lab", "en"))).toBe(texts);
  expect((await checkContent(files)).issues).toMatchObject([{ code: "mdx-syntax" }]);
});

test("a mission for exams only is in no built file but its own, and not in the search index", async () => {
  const id = "secret-outage";
  async function placesOf(setting: string): Promise<string[]> {
    const own = Object.entries(missionFiles(id, "loop")).map(([name, text]) => [
      `content/basics/loop/missions/${id}/${name}`,
      name === "mission.yaml" ? setting + text : text,
    ]);
    const files = memoryFiles({ ...stampedProject(), ...Object.fromEntries(own) });
    const { built, search } = await checkContent(files);
    return [...built, ["search", [...search.values()]] as const]
      .filter(([name, value]) => !name.includes(id) && JSON.stringify(value).includes(id))
      .map(([name]) => name);
  }
  expect(await placesOf("")).toEqual(expect.arrayContaining([builtFile.course("en"), "search"]));
  // Public pages read this list through `getMissions`, which filters it.
  expect(await placesOf("examOnly: true\n")).toEqual([builtFile.missions]);
});

async function withQuestions(count: number, settings: string) {
  const files = stampedProject();
  const quiz = "content/basics/loop/quiz.yaml";
  const question = files[quiz]!.replace("questions:\n", "").replace("What?", "Which secret?");
  for (let n = 0; n < count; n++)
    files[quiz] += question.replace("id: what", `id: secret-${n}\n    ${settings}`);
  return checkContent(memoryFiles(files));
}

test("a question for exams only is in no built file but the exams' own", async () => {
  const { built, search, issues } = await withQuestions(20, "examOnly: true");
  expect(issues).toEqual([]);
  const plain = await withQuestions(0, "");
  const changed = [...built].filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(plain.built.get(name)),
  );
  expect(changed.map(([name]) => name)).toEqual([builtFile.examQuestions]);
  expect(changed[0]?.[1]).toHaveLength(21);
  expect(search).toEqual(plain.search);
});
