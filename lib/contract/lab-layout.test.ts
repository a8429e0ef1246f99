import { expect, it } from "vitest";
import { findLabIds } from "./lab-layout";

it("finds both forms of lab, but neither shared code nor a lab whose lab.ts was removed", () => {
  const folders = {
    full: ["lab.ts"],
    plain: ["a.spec.ts", "solution/deep/a.ts"],
    nested: ["README.md", "test/a.test.js", "solution/a.js"],
    shared: ["README.md", "a.ts", "a.test.ts"],
    retired: ["tests.ts", "a.test.ts", "solution/a.ts"],
  };
  const files = Object.entries(folders).flatMap(([id, names]) =>
    names.map((name) => `labs/${id}/${name}`),
  );
  expect(findLabIds(files)).toEqual(["full", "plain", "nested"]);
});
