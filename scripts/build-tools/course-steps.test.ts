import { expect, it, vi } from "vitest";
import { courseSteps } from "./course-steps";
import { runCompiler } from "./run-node";

vi.mock("./run-node");
vi.mock("./publish-labs");

/** Returns the labs that each start of a tool has named. */
async function publish(labs: string[]): Promise<string[][]> {
  vi.mocked(runCompiler).mockClear();
  const steps = courseSteps("workspace", { files: [], labs, missions: [] });
  await steps.find(({ name }) => name === "sandbox")!.run();
  return vi.mocked(runCompiler).mock.calls.map(([args]) => args.slice(1));
}

it("looks for known mistakes only in the labs that the course had when the build began", async () => {
  expect(await publish(["drift"])).toEqual([["drift"]]);
  expect(await publish([])).toEqual([]);
});

it("counts a build of one lab as finished while the course's other labs are unbuilt", () => {
  const own = { files: [], labs: ["first", "second"], missions: [] };
  const labsOf = (only: string[]) =>
    courseSteps("workspace", own, only).find(({ name }) => name === "labs")?.makes;

  expect(labsOf(["second"])).toEqual(["build/labs/second"]);
  expect(labsOf([])).toEqual(["build/labs/first", "build/labs/second"]);
});
