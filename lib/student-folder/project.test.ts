import { expect, it } from "vitest";
import { computeStatus } from "@/lib/contract/stage-status";
import { siteMark, writeProject } from "./project";
import { isGenerated } from "./readme";

it("puts the student's files over the starter, with the README that `get --all` updates", () => {
  const title = { en: "Sum", zh: "求和" };
  const begun = {
    lab: { id: "begun", title, summary: title, files: [{ path: "a.ts" }, { path: "b.ts" }] },
    status: computeStatus({ stages: [{ id: "a" }] }, []),
    code: { source: "draft", files: { "a.ts": "mine" }, others: [] },
    isPart: true,
  } as const;
  const passed = {
    ...begun,
    lab: { ...begun.lab, id: "passed" },
    status: { ...begun.status, done: ["a"] },
  };
  const folder = { "a.ts": "starter", "b.ts": "starter", "c.md": `${siteMark}/en` };
  const files = writeProject(
    { labs: [begun, passed], locale: "en", site: "https://example.org/course" },
    { begun: folder, passed: folder, untouched: folder },
  );

  const labs = Object.entries(files).filter(([path]) => path.includes("/"));
  expect(Object.fromEntries(labs)).toEqual({
    "labs/passed/a.ts": "mine",
    "labs/passed/b.ts": "starter",
    "labs/passed/c.md": "https://example.org/course/en",
    "drafts/begun/c.md": "https://example.org/course/en",
    "drafts/begun/a.ts": "mine",
    "drafts/begun/b.ts": "starter",
  });
  expect(isGenerated(files["README.md"]!)).toBe(true);
  expect(files["README.md"]).toMatch(/test labs\/passed[^]*login https:\/\/example.org\/course\n/);

  const onlyBegun = writeProject({ labs: [begun], locale: "en", site: "" }, { begun: folder });
  expect(onlyBegun["README.md"]).toMatch(/test drafts\/begun\n[^]*get begun drafts\/begun`/);
});
