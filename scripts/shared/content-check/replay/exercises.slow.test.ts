import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { exercisesIn } from "@/lib/content/mdx/exercise-parts";
import { parseLessonText } from "@/lib/content/document/lesson-document";
import type { MdxDocument } from "@/lib/content/model/document";
import { mistakeIn, type ExerciseResult } from "@/lib/contract/exercise";
import { openExerciseRunner, proveExercises, type ExerciseRunner } from "./exercises";

const fileOf = (locale: string): string => `content/orientation/typescript/${locale}.mdx`;
const sourceOf = (locale: string): string => readFileSync(fileOf(locale), "utf8");
const parse = (locale: "en" | "zh", source = sourceOf(locale)): MdxDocument =>
  parseLessonText(fileOf(locale), locale, source).text!;

const english = parse("en");
const exercises = exercisesIn(english.tree);
const exerciseOf = (id: string) => exercises.find((exercise) => exercise.id === id)!;

let runner: ExerciseRunner;
beforeAll(async () => {
  runner = await openExerciseRunner(process.cwd());
});
afterAll(() => runner.close());

async function resultOf(id: string, text: string): Promise<ExerciseResult> {
  const result = await runner.run(exerciseOf(id), text);
  if (typeof result === "string") throw new Error(result);
  return result;
}

/** The English source of the advice that the reader gets for this code. */
async function adviceFor(id: string, text: string): Promise<string | undefined> {
  const mistake = mistakeIn(exerciseOf(id).mistakes, await resultOf(id, text), text);
  const line = mistake?.element.position?.start.line;
  return line === undefined ? undefined : english.body.split("\n")[line - 1];
}

describe("the lesson on TypeScript", () => {
  it("has starters that fail and answers that pass", async () => {
    expect(exercises).toHaveLength(12);
    expect(await proveExercises(runner, english)).toEqual([]);
  });

  it("has the same code and mistakes in both languages", () => {
    const codeIn = ({ tree }: MdxDocument) =>
      exercisesIn(tree).map(({ id, starter, checks, answer, mistakes }) => [
        [id, starter?.value, checks?.value, answer?.value],
        mistakes.map(({ got, code }) => [got, code]),
      ]);
    expect(codeIn(parse("zh"))).toEqual(codeIn(english));
  });

  it.each([
    ["quorum", "keeps the fraction"],
    ["missing-pods", "No name was added"],
    ["scaled", "shares its `spec`"],
    ["default-replicas", "Give it a default"],
    ["crashing", "never restarted"],
    ["failures", "Read the count"],
    ["replace", "Both requests began"],
    ["drain", "do not wait for its promise"],
    ["nodes-of", "waits for the one before"],
    ["find", "`return await`"],
    ["ensure-pod", "Leave no `await`"],
    ["retry", "All five attempts"],
  ])("explains why the starter of %s fails", async (id, advice) => {
    expect(await adviceFor(id, exerciseOf(id).starter!.value)).toContain(advice);
  });

  // Each row changes a part of the answer.
  it.each([
    ["quorum", "Math.floor(members / 2)", "members // 2", "starts a comment"],
    ["quorum", "Math.floor(members / 2) + 1", "Math.ceil(members / 2)", "A majority is"],
    ["missing-pods", "`db-${i}`", '"db-${i}"', "needs backticks"],
    ["missing-pods", "`db-${i}`", "`db-{i}`", "needs backticks"],
    ["missing-pods", "have.includes(name)", "(name in have)", "indexes"],
    ["missing-pods", "i < replicas", "i <= replicas", "end before"],
    ["scaled", "...web.spec, ", "", "lost its other fields"],
    ["scaled", "...web.spec, replicas", "replicas, ...web.spec", "Later fields win"],
    ["scaled", "...web,", "...deepCopy(web),", "Import it"],
    ["default-replicas", "?.", ".", "can be missing too"],
    ["default-replicas", "??", "||", "scale to zero"],
    ["crashing", "=> pod.name", "=> { pod.name }", "with braces"],
    ["crashing", ".map((pod) => pod.name)", "", "whole pods"],
    ["crashing", "b.restarts - a.restarts", "a.restarts - b.restarts", "Swap"],
    ["crashing", "(a, b) => b.restarts - a.restarts", "(pod) => -pod.restarts", "takes two pods"],
    ["failures", ".set(key, count)", "[key] = count", "Square brackets"],
    ["failures", " ?? 0", "", "`NaN`"],
    ["failures", "?? 0) + 1", "?? 0 + 1)", "parentheses"],
    ["replace", "await pods.create", "pods.create", "its own `await`"],
    ["drain", " of ", " in ", "the indexes"],
    ["drain", "await ", "", "inside the loop"],
    ["drain", "pods.delete(name);", "Promise.all(names.map(pods.delete)); break;", "same time"],
    ["nodes-of", "Promise.all(requests)", "requests", "promises, not pods"],
    ["nodes-of", "await Promise", "Promise", "a promise too"],
    ["find", "if (isNotFound(error)) return undefined;", "", "should not be an error"],
    ["find", "throw error;", "", "was down"],
    ["ensure-pod", "await ", "", "No pod existed"],
    ["retry", "30_000", "30", "milliseconds"],
    ["retry", "await clock", "clock", "Without `await`"],
    ["retry", "30_000", "60_000", "only after an attempt"],
  ])("in %s, explains %j written as %j", async (id, right, wrong, advice) => {
    const text = exerciseOf(id).answer!.value.replace(right, () => wrong);
    expect(await adviceFor(id, text)).toContain(advice);
  });

  it("shows requests that outlast the function which forgot to wait for them", async () => {
    const { spans, checks } = await resultOf("drain", exerciseOf("drain").starter!.value);
    expect(spans.map(({ label, start, end }) => `${label} ${start}-${end}`)).toEqual([
      "drain() 0-0",
      "delete web-a 0-300",
      "delete web-b 0-300",
      "delete web-c 0-300",
    ]);
    expect(checks).toMatchObject([
      { line: 3, passed: false, actual: '["web-a", "web-b", "web-c"]' },
    ]);
  });

  it("ends a retry that never stops", async () => {
    const endless = exerciseOf("retry").starter!.value.replace("=== 5", "=== 0");
    expect((await resultOf("retry", endless)).failure?.code).toBe("limit");
  });
});

it.each([
  ["return members / 2 + 1", "return (members >> 1) + 1", "the starter already passes"],
  ["Math.floor(members / 2) + 1", "2", "with the answer, line 2 of the checks gives 2"],
  ["quorum(4); //", "quorum(4; //", "the starter does not compile: checks.ts:2"],
])("tells an author who writes %j as %j", async (right, wrong, problem) => {
  const [first = ""] = sourceOf("en").split(/(?<=<\/Exercise>)/);
  expect(await proveExercises(runner, parse("en", first.replace(right, wrong)))).toMatchObject([
    { code: "exercise-unproven", message: expect.stringContaining(problem) },
  ]);
});
