/** `npx vitest run lib/content/generators/built-in --reporter=verbose` prints each generator's figures. */
import path from "node:path";
import { describe, expect, test } from "vitest";
import type { Generated } from "@/lib/contract/generated-question";
import { builtInLessons, builtInModules } from "../schema/built-in";
import { diskFiles } from "../files/files";
import { projectRoot } from "../files/root";
import { findQuestionProblem, textsOf } from "./check";
import { compileGenerator } from "./compile";
import { generatorFiles } from "../course/generator-files";
import { measureBlindWins } from "../testing/guessing";

const root = projectRoot();
const contentFiles = await diskFiles(root).list("content");
const files = [...builtInLessons.values()].flatMap((lesson) =>
  generatorFiles(lesson, contentFiles),
);
const idOf = (file: string) => path.posix.basename(file, ".ts");

test("the released ids stay, because reviews are stored under them", () => {
  expect(files.map(idOf)).toEqual(
    expect.arrayContaining([
      ...["next-reconcile", "read-at-revision", "election-winner", "commit-index", "follower-log"],
      ...["lease-holder", "rbac-request", "handler-calls", "queue-order", "rollout-step"],
      ...["hpa-window", "three-way-merge", "feasible-node", "preemption-victims", "kubelet-sync"],
      ...["eviction-order", "service-endpoints", "port-source", "pull-request-labels", "lost-node"],
    ]),
  );
});

test("every module has a generator", () => {
  expect(new Set(files.map((file) => file.split("/")[1]))).toEqual(
    new Set(Object.keys(builtInModules)),
  );
});

describe("on 400 seeds", () => {
  const seeds = 400;
  const mostBlindWins = 42;

  test.for(files.map((file) => [idOf(file), file] as const))("%s", async ([, file], context) => {
    const { generator } = await compileGenerator(root, file);
    expect(generator.title?.zh).toMatch(/\p{Script=Han}/u);
    const all: Generated[] = [];
    for (let seed = 1; seed <= seeds; seed++) all.push(await generator.generate(seed));
    // A second copy of the script starts with another seed, so any state between calls would show.
    const again = await compileGenerator(root, file);
    for (const seed of [seeds, 7, 1])
      expect(await again.generator.generate(seed)).toEqual(all[seed - 1]);

    for (const generated of all) {
      expect(findQuestionProblem(generated, ["en", "zh"])).toBeUndefined();
      const { question, solution } = generated;
      if (!question.number) expect(question.options.length).toBeGreaterThanOrEqual(4);
      const sentences = [question.prompt, ...Object.values(solution.reasons)];
      expect(sentences.filter(({ zh }) => !/\p{Script=Han}/u.test(zh))).toEqual([]);
      expect(textsOf(generated).filter(({ en }) => /\p{Script=Han}/u.test(en))).toEqual([]);
    }

    const distinct = new Set(
      all.map(({ question }) => JSON.stringify([question.given, question.prompt])),
    ).size;
    const wins = measureBlindWins(all);
    await context.annotate(`${distinct} distinct; blind wins in %: ${JSON.stringify(wins)}`);
    expect(distinct).toBeGreaterThanOrEqual(100);
    expect(Math.max(...Object.values(wins)), JSON.stringify(wins)).toBeLessThanOrEqual(
      mostBlindWins,
    );
  });
});
