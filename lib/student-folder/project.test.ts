import { expect, it } from "vitest";
import { computeStatus } from "@/lib/contract/stage-status";
import { writeProject } from "./project";
import { isGenerated } from "./readme";

it("puts the student's files over the starter, with the README that `get --all` updates", () => {
  const title = { en: "Sum", zh: "求和" };
  const begun = {
    lab: { id: "begun", title, summary: title, files: [{ path: "a.ts" }, { path: "b.ts" }] },
    status: computeStatus({ stages: [{ id: "a" }] }, []),
    code: { source: "draft", files: { "a.ts": "mine" }, others: [] },
    isPart: true,
  } as const;
  const folder = { "a.ts": "starter", "b.ts": "starter" };
  const files = writeProject(
    { labs: [begun], locale: "en", site: "https://example.org/course" },
    { begun: folder, untouched: folder },
  );

  const labs = Object.entries(files).filter(([path]) => path.startsWith("labs/"));
  expect(Object.fromEntries(labs)).toEqual({
    "labs/begun/a.ts": "mine",
    "labs/begun/b.ts": "starter",
  });
  expect(isGenerated(files["README.md"]!)).toBe(true);
  expect(files["README.md"]).toMatch(/test labs\/begun[^]*login https:\/\/example.org\/course\n/);
});
