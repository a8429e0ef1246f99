import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import * as z from "zod";
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import { editorFiles, schemaFiles } from "./schemas";

const read = (file: string) => readFileSync(file, "utf8");

it("the schemas and the editor's settings are up to date", () => {
  for (const [file, bytes] of [...schemaFiles(), ...editorFiles("./schemas")])
    expect(read(file), "Run `npm run generate`.").toBe(String(bytes));
});

it.each([
  ["course", read("content/course.yaml")],
  ["glossary", read("content/glossary.yaml")],
  ["quiz", read("content/client-go/workqueue/quiz.yaml")],
  ["front-matter", splitFrontMatter(read("content/client-go/workqueue/zh.mdx")).yaml ?? ""],
])("the %s schema accepts our own file and refuses a misspelled field", (name, yaml) => {
  const schema = z.fromJSONSchema(JSON.parse(read(`schemas/${name}.json`)));
  expect(schema.safeParse(parse(yaml)).error).toBeUndefined();
  expect(schema.safeParse(parse(`${yaml}\ntitel: x`)).success).toBe(false);
});
