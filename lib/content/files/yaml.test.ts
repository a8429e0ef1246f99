import { expect, test } from "vitest";
import * as z from "zod";
import { parseYaml } from "./yaml";

test("a merge conflict is one error, at its line of the file", () => {
  const source = "translated:\n<<<<<<< HEAD\n  top: a\n=======\n  top: b\n>>>>>>> main\n";

  expect(parseYaml(z.object({}), source, { file: "zh.mdx", firstLine: 2 }).issues).toMatchObject([
    { level: "error", line: 3, message: expect.stringContaining("merge conflict") as string },
  ]);
});
