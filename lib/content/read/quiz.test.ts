import { expect, test } from "vitest";
import { stringify } from "yaml";
import { parseQuiz, quizFor } from "./quiz";

/** The first option of each question is the right one. */
function quizOf(...questions: string[][]) {
  const source = stringify({
    questions: questions.map((options, q) => ({
      id: `q${q}`,
      prompt: { en: "Why?", zh: "为什么？" },
      options: options.map((text, o) => ({
        id: `o${o}`,
        text: { en: text, zh: `选${text}` },
        correct: o === 0,
        explanation: { en: "Because", zh: "因为" },
      })),
    })),
  });
  return parseQuiz(source, "quiz.yaml");
}

const order = (quiz: ReturnType<typeof quizFor>) =>
  quiz.map(({ options }) => options.map(({ id }) => id));

test("the right answer lands in every position, the same in both languages", () => {
  const quiz = quizOf(...Array.from({ length: 12 }, () => ["a", "b", "c"])).value!;
  const shown = quizFor(quiz, "etcd", "en");
  const positions = shown.map(({ options }) => options.findIndex(({ correct }) => correct));
  expect(new Set(positions)).toEqual(new Set([0, 1, 2]));
  expect(order(quizFor(quiz, "etcd", "zh"))).toEqual(order(shown));
  for (const { options } of shown) expect(options.find(({ correct }) => correct)?.id).toBe("o0");
});

test("options that refer to the others keep their order", () => {
  const quiz = quizOf(...Array.from({ length: 6 }, () => ["a", "b", "All of the above"])).value!;
  expect(new Set(order(quizFor(quiz, "etcd", "en")).map(String))).toEqual(new Set(["o0,o1,o2"]));
});

test("a much longer right answer gets a warning, and the quiz can still be shown", () => {
  const { value, issues } = quizOf(["1000", "1"], ["It is retried with backoff", "It fails"]);
  expect(value).toBeDefined();
  expect(issues).toMatchObject([
    { level: "warning", code: "quiz-guessable", message: expect.stringContaining('"q1"') },
  ]);
});

test("so does a quiz whose right answer is usually a little longer", () => {
  const longer = ["abc", "ab"];
  const shorter = ["ab", "abc"];
  expect(quizOf(longer, longer, longer, shorter).issues).toMatchObject([
    { message: expect.stringContaining("3 of 4") },
  ]);
  expect(quizOf(longer, longer, shorter, shorter).issues).toEqual([]);
});
