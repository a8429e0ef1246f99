import { beforeAll, expect, it } from "vitest";
import { publishFiles, type PublishedLab } from "@/lib/grader/__fixtures__/vitest-lab";
import { cheats, type Cheat } from "./vitest-cheats";

/** Every function is honest, except for that of one cheat. */
function writeSubmission(cheat?: Cheat): string {
  const functions = cheats.map((each) => (each === cheat ? each.cheating : each.honest));
  return `export const works = [${functions.join(",\n")}];`;
}

let lab: PublishedLab;

beforeAll(async () => {
  const tests = cheats.map(
    ({ test }, index) => `it("${index}", async () => { const work = works[${index}]; ${test} });`,
  );
  lab = await publishFiles({
    "work.test.ts": `import { works } from "./work";\n${tests.join("\n")}`,
    "starter/work.ts": "export const works = [];",
    "solution/work.ts": writeSubmission(),
  });
});

it.each(cheats)("fails a submission that $name", async (cheat) => {
  const { tests } = await lab.grade({ "work.ts": writeSubmission(cheat) });
  const statuses = cheats.map((each) => (each === cheat ? "failed" : "passed"));
  expect(tests.map(({ status }) => status)).toEqual(statuses);
});

it("gives student code neither the framework nor a global that it can change", async () => {
  const probe = `
    const names = ["expect", "vi", "it", "__guards", "process"].filter((name) => name in globalThis);
    const symbols = Object.getOwnPropertySymbols(globalThis).map(String);
    const open = [setTimeout, Date, Date.now, Math.random, performance, console.log,
      AbortSignal.prototype, DOMException, require("node:assert").default].filter(Object.isExtensible);
    throw new Error(JSON.stringify([names, symbols, open, Reflect.set(Date, "now", () => 0)]));`;
  const { stop } = await lab.grade({ "work.ts": probe });
  expect(stop?.message).toBe("Error: [[],[],[],false]");
});
