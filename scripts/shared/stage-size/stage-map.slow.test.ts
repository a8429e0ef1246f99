import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { createStageSplitter } from "@/lib/classes/scoring/code-by-stage";
import type { LabManifest } from "@/lib/contract/lab";
import { builtInLabs } from "@/lib/content/schema/built-in";
import { addedLines } from "@/lib/grader/publish/stages/added-lines";
import { listStagedFiles, mapStages } from "@/lib/grader/publish/stages/stage-lines";
import { labSources } from "@/lib/lab-folder/sources";

it.each([...builtInLabs])(
  "Similarity counts each line of %s for the stage that writes it",
  (id) => {
    const lab = JSON.parse(readFileSync(`build/labs/${id}/manifest.json`, "utf8")) as LabManifest;
    const { solution } = labSources(`labs/${id}`, lab);
    const code = createStageSplitter(lab, mapStages(lab, solution))(solution);

    const missed = listStagedFiles(lab, solution).flatMap(
      ({ path, starter, reference, stagesAt }) =>
        addedLines(starter, reference).flatMap(({ position }) => {
          const line = reference.getLineAndCharacterOfPosition(position).line + 1;
          const counted = code
            .filter((each) => each.path === path && each.tokens[0]!.line <= line)
            .at(-1)?.stages;
          const written = stagesAt(position).map((number) => lab.groups[number - 1]!.id);
          return written.every((stage) => counted?.includes(stage)) ? [] : `${path}:${line}`;
        }),
    );
    expect(missed).toEqual([]);
  },
);

it("reads a stage's comment in Chinese, and inside a function", () => {
  const write = (body: string) =>
    `/** 第 2 阶段。 */\nfunction a() { ${body} }\nfunction b() {\n  // Stage 3. Do it.\n  ${body} }`;
  const groups = ["one", "two", "three"].map((id) => ({ id, title: { en: id, zh: id } }));
  const lab = { groups, files: [{ path: "a.ts" }], starter: { "a.ts": write("") } };
  const solution = { "a.ts": write("return 1;").replace(/\/\/.*/, "") };

  expect(mapStages(lab, solution)).toEqual({ "a.ts": { ".a": ["two"], ".b": ["three"] } });
});
