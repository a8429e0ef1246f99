/** Puts a mistake into each class of each reference, and checks that the first failure names it. */
import { readFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import { gradeInV8 } from "@/lib/grader/__fixtures__/grading";
import { root } from "@/scripts/launcher/root.mjs";
import { builtInLabIds } from "@/tests/helpers/built-in-course";

const read = (...parts: string[]): string => readFileSync(path.join(root, ...parts), "utf8");

/** A test or a simulation is likeliest to swallow an ordinary error, so each class throws one. */
const ordinaryError = "(() => { throw new Error('misspelledName'); })()";
const referenceError = "misspelledName";

test.each(builtInLabIds)(
  "%s shows a constructor's exception with its line",
  { timeout: 300_000 },
  async (id) => {
    const manifest = JSON.parse(read("build/labs", id, "manifest.json")) as LabManifest;
    const bundle = read("build/labs", id, manifest.bundles.visible);
    const written = manifest.files.filter(({ readonly }) => !readonly);
    const solution = Object.fromEntries(
      written.map((file) => [file.path, read("labs", id, "solution", file.path)]),
    );
    const lab = { ...manifest, skipsLanguageHints: true };
    let classCount = 0;
    for (const { path: file, stage } of written) {
      const text = solution[file] ?? "";
      const start = Math.max(
        0,
        manifest.tests.findIndex(({ group }) => group === stage),
      );
      const isOpenProblem = stage !== undefined && stage === manifest.openProblem?.id;
      const only = isOpenProblem ? [stage] : manifest.tests.slice(start).map((one) => one.id);
      const { statements } = ts.createSourceFile(file, text, ts.ScriptTarget.Latest);
      for (const { name, members } of statements.filter(ts.isClassDeclaration)) {
        const mistakes = classCount++ === 0 ? [ordinaryError, referenceError] : [ordinaryError];
        for (const mistake of mistakes) {
          const before = text.slice(0, members.pos);
          const files = {
            ...solution,
            [file]: `${before} #field = ${mistake};${text.slice(members.pos)}`,
          };
          const { stop, tests } = await gradeInV8(lab, bundle, files, {
            seed: 1,
            only,
            failFast: true,
          });
          const failed = tests.find(({ failure }) => failure);
          const { thrown, at } = failed?.failure ?? { thrown: stop?.message, at: stop?.at };
          expect.soft({ thrown, at }, `${name?.text} in ${failed?.id}: ${mistake}`).toMatchObject({
            thrown: expect.stringContaining("misspelledName"),
            at: { file, line: before.split("\n").length },
          });
        }
      }
    }
  },
);
