import { expect, it } from "vitest";
import { filesSchema, packFiles, unpackFiles } from "./files";

it("reports only the first wrong path", () => {
  const { error } = filesSchema.safeParse({ "a.ts": "", "../b.ts": "", "c#d.ts": "" });
  expect(error?.issues.map(({ path }) => path)).toEqual([["../b.ts"]]);
});

it.each(["重试.ts", "v1.2/ask again.mjs", "@app/[id] (1).js", "recording.json"])(
  "accepts %s, because a lab may have such a file",
  (path) => expect(unpackFiles(packFiles({ [path]: "text" }))).toEqual({ [path]: "text" }),
);

it.each(["/a.ts", "重/../../试.ts", "重\\试.ts", "重\n试.ts", `${"重".repeat(120)}.ts`])(
  "refuses %j",
  (path) => expect(filesSchema.safeParse({ [path]: "" }).success).toBe(false),
);
