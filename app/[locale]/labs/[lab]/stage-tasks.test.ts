import { expect, it } from "vitest";
import { splitTask } from "./stage-tasks";

it("gives each stage the introduction, its own section and the last ones", () => {
  const stages = [1, 2].map((n) => ({
    id: `s${n}`,
    title: { en: `Stage ${n}: x`, zh: `阶段 ${n}：x` },
  }));
  const first = "## Stage 1 · A\n\nChoose **Run**.\n\n```sh\n## Stage 2 in code\n```\n\n";
  const second = "## Stage 2 · B\n\nMore.\n\n";
  expect(splitTask(`Intro.\n\n${first}${second}## The API\n`, stages, "en")).toEqual({
    s1: `Intro.\n\n${first}## The API`,
    s2: `Intro.\n\n${second}## The API`,
  });
});
