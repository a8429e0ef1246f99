import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { labSources } from "@/lib/lab-folder/sources";
import { builtInLabIds } from "@/tests/helpers/built-in-course";
import { readManifest, root } from "../../shared/built-labs";
import { measureUnneededFiles } from "./unneeded-files";

test.each(builtInLabIds)(
  "%s records which stages pass without an earlier file",
  { timeout: 300_000 },
  async (id) => {
    const lab = readManifest(id)!;
    const { solution } = labSources(path.join(root, "labs", id), lab);
    const grader = new TrustedGrader(lab, path.join(root, "build"));
    onTestFinished(() => grader.close());

    // `generate` measures in the sandbox, which gives the same verdicts many times more slowly.
    const measured = await measureUnneededFiles(
      lab,
      solution,
      async (files) => (await grader.grade(files, { seed: 1 }, 0x7fffffff))!,
    );
    expect(lab.notNeededBy ?? {}, `Run npm run generate -- ${id}`).toEqual(measured);
  },
);
