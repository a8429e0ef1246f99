import { expect, test } from "vitest";
import { mergeSchema } from "@/lib/progress/merge";
import { isLaterThanCourse } from "./kubernetes-version";
import {
  fromStoredOptions,
  isRight,
  longestAnswer,
  replyFits,
  storedPredictionId,
  toStoredOptions,
  type Expected,
} from "./prediction";

const number: Expected = { kind: "number", answer: "1000", tolerance: 10 };
const order: Expected = { kind: "order", answer: "b, c, a" };

test.each<[Expected, string, boolean]>([
  [number, "1010", true],
  [{ kind: "number", answer: "1.6e-19" }, "3.2e-19", false],
  [number, "989", false],
  [{ kind: "number", answer: "0" }, "", false],
  [order, "b, c, a", true],
  [order, "b, a, c", false],
  [{ kind: "text", answer: "Not Found" }, " not  found", true],
  [{ kind: "choice", answer: "a" }, "A", false],
])("for %j, %j is right: %s", (expected, given, right) => {
  expect(isRight(expected, given)).toBe(right);
});

test.each<[Expected, string, string, boolean]>([
  [number, "less", "5", true],
  [number, "more", "5", false],
  [number, "less", "995", false],
  [number, "5", "5.0", true],
  [order, "a, b", "a, c, b", true],
  [order, "a, b", "b, a, c", false],
])("for %j, a reply to %j fits %j: %s", (expected, to, given, fits) => {
  expect(replyFits(expected, to, given)).toBe(fits);
});

test.each(["", "a, b", ":0041 😀", "调".repeat(longestAnswer)])(
  "an account accepts the answer %#, and gives it back",
  (answer) => {
    const options = toStoredOptions(answer);
    const stored = { lesson: "l", question: storedPredictionId("p"), options, correct: false };
    const merged = mergeSchema.parse({ device: "d", quizAnswers: [{ ...stored, answeredAt: 1 }] });
    expect(fromStoredOptions(merged.quizAnswers[0]!.options)).toBe(answer);
  },
);

test.each([
  ["Kubernetes 1.99", true],
  ["client-go 0.99", true],
  ["Kubernetes 1.9", false],
  ["Kubernetes 1.99 and 1.34.2", false],
  ["CNI 1.99", false],
])("%s is later than the course: %s", (since, isLater) => {
  expect(isLaterThanCourse(since)).toBe(isLater);
});
