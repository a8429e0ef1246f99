import { expect, test } from "vitest";
import { stringify } from "yaml";
import { examQuestionsOf, parseQuiz, quizFor } from "./quiz";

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

const parseOne = (fields: string) =>
  parseQuiz(`questions:\n  - { id: q, prompt: Which?, ${fields} }`, "quiz.yaml");

test("an option needs only its text, and the options can keep their order", () => {
  const options = [..."ABCDEFGH"].map((text) => `{ text: ${text}, correct: ${text === "C"} }`);
  const { value, issues } = parseOne(`keepOrder: true, explanation: So, options: [${options}]`);
  expect(issues).toEqual([]);
  const [shown] = quizFor(value!, "os", "en");
  expect(shown!.options.map(({ text, explanation }) => `${text}${explanation}`).join(" ")).toBe(
    "A B CSo D E F G H",
  );
  expect(examQuestionsOf(value!, "os")[0]!.draft).toMatchObject({ keepOrder: true });
});

test("a question with an answer asks for a number, in a lesson and in an exam", () => {
  const { value, issues } = parseOne("answer: 1/4, tolerance: 2%, unit: ms, explanation: So");
  expect(issues).toEqual([]);
  expect(quizFor(value!, "os", "en")).toMatchObject([
    { kind: "number", key: { answer: "0.25", number: { tolerance: 0.005 } }, explanation: "So" },
  ]);
  expect(examQuestionsOf(value!, "os")).toMatchObject([
    { draft: { answer: 0.25, tolerance: 0.005, unit: { en: "ms" }, reason: { en: "So" } } },
  ]);
});

test.each([
  ['answer: "1,500"', "has no clear value"],
  ["answer: 5 ms", "put its unit into `unit`"],
  ["answer: 1/3", "Give it a `tolerance`"],
  ["answer: 5, tolerance: -1", "at least 0"],
  ["answer: 5, kind: multiple", "Remove kind"],
  ["answer: 1, options: [{ text: 1 }, { text: 2 }]", "correct: true"],
  ["kind: number", "needs an `answer`"],
  ["unit: ms", "needs `options`"],
])("a question with %s is refused", (fields, advice) => {
  expect(parseOne(fields).issues).toMatchObject([
    { level: "error", code: "quiz-answer", message: expect.stringContaining(advice) },
  ]);
});

test.each([
  ["answer: 0x1F", /"0x1F".* decimal/],
  ["answer: 0o644", /"0o644".* decimal/],
  ["answer: 18446744073709551615", /18446744073709551615, but only 15/],
  ["answer: 1, tolerance: 0x10", /tolerance "0x10"/],
  ['answer: 0.4, unit: "%", tolerance: 1%', /Write 1 for percentage points, or 0.004 for 1%/],
])("the key { %s } is refused, because it would not mean what it says", (key, message) => {
  const { issues } = parseQuiz(`questions:\n  - { id: a, prompt: Why?, ${key} }`, "quiz.yaml");
  expect(issues).toMatchObject([
    { level: "error", line: 2, message: expect.stringMatching(message) },
  ]);
});
