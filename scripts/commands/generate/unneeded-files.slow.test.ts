import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { gradeHere } from "@/lib/grader/publish/publish-lab";
import { labSources } from "@/lib/lab-folder/sources";
import { builtInLabIds } from "@/tests/helpers/built-in-course";
import { builtEngine } from "../../build-tools/built-engine";
import { readManifest, root } from "../../shared/built-labs";
import { measureUnneededFiles } from "./unneeded-files";

test.each(builtInLabIds)(
  "%s records which stages pass without an earlier file",
  { timeout: 300_000 },
  async (id) => {
    const lab = readManifest(id)!;
    const { solution } = labSources(path.join(root, "labs", id), lab);
    const bundle = readFileSync(path.join(root, "build/labs", id, lab.bundles.full), "utf8");
    const engine = await builtEngine(bundle);

    const measured = await measureUnneededFiles(lab, solution, (files) =>
      gradeHere(engine, lab, files, 1),
    );
    expect(lab.notNeededBy ?? {}, `Run npm run generate -- ${id}`).toEqual(measured);
  },
);
