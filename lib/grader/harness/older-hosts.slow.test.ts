/** A student's installed commands download the tests of a site that has been updated since. */
import { expect, it } from "vitest";
import type { Report } from "../../contract/report";
import { publishFiles } from "../__fixtures__/vitest-lab";

const starter = "export const isSafe = false;";
const test = `
import { simulate } from "@reconcile/vitest";
import { expect, it } from "vitest";
import { isSafe } from "./safe";

const plan = { count: 1, processes: ["a", "b"], until: 100 };

it("is safe", () =>
  simulate((t) =>
    t.schedules(plan, async (schedule, sim, mayAddFault) => {
      for (const name of schedule.processes) sim.spawn(name, () => ({}));
      if (mayAddFault()) sim.partition(["a"], ["b"]);
      await sim.run({ until: schedule.until });
      expect(isSafe).toBe(true);
    }),
  ));
`;

it("reports a failed schedule with only the fields that the host can parse", async () => {
  const lab = await publishFiles({
    "README.md": "# Safe",
    "starter/safe.ts": starter,
    "solution/safe.ts": "export const isSafe = true;",
    "safe.test.ts": test,
  });
  const files = { "safe.ts": starter };
  const listFields = ({ tests }: Report) => Object.keys(tests[0]?.schedule ?? {}).sort();

  const older = await lab.run(files, { eventsVersion: undefined });
  expect(listFields(older)).toEqual(["faults", "processes", "seed", "until"]);
  for (const current of [await lab.run(files), await lab.grade(files)])
    expect(listFields(current)).toEqual(expect.arrayContaining(["added", "happened"]));
});
