import { expect, it, vi } from "vitest";
import { compileGenerator } from "@/lib/content/generators/compile";
import { examQuestionsOf, parseQuiz } from "@/lib/content/read/quiz";
import { root } from "@/scripts/launcher/root.mjs";
import { examContent } from "./exam-content";

const scripts = vi.hoisted(() => new Map<string, string>());
const quiz = `questions:
  - id: quorum
    examOnly: true
    prompt: How many of five members are a quorum?
    options:
      - { id: right, text: Three, correct: true, explanation: A majority. }
      - { id: wrong, text: Two, explanation: A minority. }`;
vi.mock("@/lib/content", () => ({
  getExamQuestions: async () => examQuestionsOf(parseQuiz(quiz, "quiz.yaml").value!, "etcd"),
  getGeneratorScript: async (id: string) => scripts.get(id) ?? null,
}));

// The last two run a simulation, which needs Node's or a browser's task queue.
it.each([
  "content/traffic/dns/generators/dns-names-tried.ts",
  "content/client-go/informer/generators/handler-calls.ts",
  "content/state/high-availability/generators/lease-holder.ts",
])("generates on the server the question that a browser gets from %s", async (file) => {
  const { script, generator } = await compileGenerator(root, file);
  scripts.set(file, script);
  const seed = 2 ** 31 - 1;
  expect(await examContent.generate(file, seed)).toEqual(await generator.generate(seed));
});

it("shuffles a quiz's question for each seed, and hides the ids of its options", async () => {
  const answers = new Set<string>();
  for (let seed = 0; seed < 20; seed++) {
    const { question, solution } = (await examContent.generate("etcd/quorum", seed))!;
    expect(JSON.stringify(question)).not.toMatch(/right|wrong|majority/);
    expect(question.options.find(({ id }) => id === solution.answer)?.text.en).toBe("Three");
    answers.add(solution.answer);
  }
  expect(answers).toEqual(new Set(["a", "b"]));
});

it("generates nothing from a generator that the course does not have", async () => {
  expect(await examContent.generate("unknown", 1)).toBeUndefined();
});
