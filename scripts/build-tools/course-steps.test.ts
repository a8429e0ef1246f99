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
