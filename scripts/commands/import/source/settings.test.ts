import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readHidingSettings } from "./settings";

function read(text: string, name = "mkdocs.yml"): unknown {
  const folder = mkdtempSync(path.join(tmpdir(), "settings-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(path.join(folder, name), text);
  return readHidingSettings(path.join(folder, name));
}

it.each([
  ["custom tags", "a: !!python/name:b.c\nd: !ENV [E, f]"],
  ["a repeated key", "exclude: [other]"],
  ["a list whose items are not indented", "a:\n  b: [\nc,\n# A comment\n  d\n]"],
  ["a map whose entries are not indented", "a: {\nb: c,\nd: e}"],
  ["a text whose lines are not indented", "a: \"b\nc\n\n\"\nd:\n  e: 'f\n  g'"],
  ["a comment without a space", 'a: "b"# c'],
  ["many aliases", `a: &a [b]\nc:${"\n- *a".repeat(200)}`],
])("reads YAML with %s, as MkDocs and Jekyll do", (_name, text) => {
  expect(read(`${text}\nexclude: [exam]`)).toMatchObject({ exclude: ["exam"] });
});

it("reads TOML with a 64-bit number", () => {
  expect(read("id = 9007199254740993\nb = 1", "hugo.toml")).toMatchObject({ b: 1 });
});

it.each(["a: [b\nexclude: [exam]", 'a: "b\nexclude: ["exam"]', "a: b\n exclude: [exam]"])(
  "refuses %j",
  (text) => expect(() => read(text)).toThrow(/mkdocs.yml:[12]: /),
);
