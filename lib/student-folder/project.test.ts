import { expect, it } from "vitest";
import { writeProject } from "./project";

it("puts the student's files over the starter, and leaves out labs that they have not begun", () => {
  const folder = { "a.ts": "starter", "b.ts": "starter" };
  const own = { begun: { "a.ts": "mine" }, untouched: {} };
  const files = writeProject({ begun: folder, untouched: folder }, own, "en");
  const labs = Object.entries(files).filter(([path]) => path.startsWith("labs/"));
  expect(Object.fromEntries(labs)).toEqual({
    "labs/begun/a.ts": "mine",
    "labs/begun/b.ts": "starter",
  });
  expect(files["README.md"]).toContain("reconcile test labs/begun");
});
