import { expect, it } from "vitest";
import { onSqlite } from "@/tests/helpers/databases";
import type { ExamContent } from "../model/exam-content";
import { newClass } from "../testing";
import { examContent } from "../testing/exams";
import { actions } from ".";

const databases = onSqlite();

const listing = { tag: "pre", props: {}, children: ["replicas: 3"] };
const course: ExamContent = {
  ...examContent,
  generators: async () => [
    ...["table", "broken"].map((id) => ({ id, lesson: "intro" })),
    { id: "unlisted", lesson: "not-in-the-course" },
    ...(await examContent.generators()),
  ],
  async generate(id, seed) {
    if (id === "broken") throw new Error("The generator has a bug.");
    const generated = (await examContent.generate(id, seed))!;
    if (id !== "table") return generated;
    const given = [{ caption: { en: "Nodes", zh: "节点" }, columns: [], rows: [] }];
    const prompt = { en: "Which fits?", zh: "哪个放得下？", rich: { en: [listing] } };
    return { ...generated, question: { ...generated.question, given, prompt } };
  },
};

const openClass = async () => ({
  ...(await newClass(await databases.fresh())),
  examContent: course,
});

it("lists what students read in each question, in both languages, even if a generator fails", async () => {
  const teacher = await openClass();
  const { questions } = await actions["list-questions"](teacher, {});
  const find = (id: string) => questions.find((each) => each.id === id);
  for (const text of ["Nodes", "节点", "哪个放得下", "replicas: 3"])
    expect(find("table")?.text).toContain(text);
  expect(find("table")?.samplePrompt?.en).toBe("Which fits?");
  expect(find("intro/one")?.text.split("\n")).toEqual(expect.arrayContaining(["Which one?", "Z"]));
  expect(find("broken")?.text).toBe("");
  expect(find("unlisted")).toBeUndefined();
});

it("previews each sample with its answer, but no question that an exam cannot have", async () => {
  const teacher = await openClass();
  const preview = (source: string, sample?: number) =>
    actions["preview-question"](teacher, { source, sample });
  expect(await preview("remainder", 5)).toMatchObject({
    question: { prompt: { en: "5" } },
    solution: { answer: "c" },
  });
  for (const source of ["unlisted", "unknown"])
    await expect(preview(source)).rejects.toMatchObject({ code: "not-found" });
});
