import { expect, it } from "vitest";
import { inFolder, publishFiles } from "@/lib/grader/__fixtures__/vitest-lab";
import { builtEngine } from "../../build-tools/built-engine";
import { measuredLab } from "./measured";

const source = `export default {
  id: "sample", files: [{ path: "work.ts" }], stages: { basics: 1 }, buildsOn: [],
  startsAt: "basics.one",
  referenceFuel: 0,
};`;
const solution = { "work.ts": "export const one = 1;" };
const starter = { "work.ts": "export const one = 0;" };

it("corrects what is out of date in lab.ts, and nothing else", async () => {
  const { manifest, fullBundle } = await publishFiles({
    "lab.ts": source,
    "tests.ts": `export default { define: (lab) => lab.group("basics", "", () =>
      lab.test("basics.one", "", (t) => t.expect(t.student.work.one).toBe(1))) };`,
    ...inFolder("starter", starter),
    ...inFolder("solution", solution),
  });
  const engine = await builtEngine(fullBundle);
  const measure = (text: string, stated: object, files = solution) =>
    measuredLab(text, { ...manifest, ...stated }, files, engine);
  expect(await measure(source, {})).toEqual({ source });

  const outdated = source.replace('"basics.one"', '"gone"').replace("Fuel: 0", "Fuel: 9_000");
  const written = await measure(outdated, { startsAt: "gone", referenceFuel: 9_000 });
  expect(written.source.replace(/Fuel: \d{1,3},/, "Fuel: 0,")).toBe(source);

  const without = source.replace("  referenceFuel: 0,\n", "");
  expect(await measure(without, { referenceFuel: undefined })).toEqual(written);
  expect(await measure(outdated, { referenceFuel: 9_000 }, starter)).toEqual({
    source: outdated,
    problem: expect.stringContaining("basics.one"),
  });
});
