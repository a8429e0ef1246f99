import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { updateScripts } from "./npm-scripts";

function update(text?: string): { command: string; text: string } {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile scripts "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, "package.json");
  if (text !== undefined) writeFileSync(file, text);
  return { command: updateScripts(folder), text: readFileSync(file, "utf8") };
}

const ourTest = expect.stringMatching(/reconcile\.mjs" test$/);

it.each([
  ["no package.json", undefined],
  [
    "the placeholder of npm init",
    '{"scripts":{"test":"echo \\"Error: no test specified\\" && exit 1"}}',
  ],
  [
    "the path of another installation",
    '{"scripts":{"test":"node \\"../old/reconcile.mjs\\" test"}}',
  ],
])("gives npm test to a folder with %s", (_, before) => {
  const { command, text } = update(before);
  expect([command, JSON.parse(text).scripts.test]).toEqual(["npm test", ourTest]);
});

it("keeps the student's own fields, scripts and indentation", () => {
  const own = { name: "mine", scripts: { test: "vitest" }, devDependencies: { vitest: "4" } };
  const { command, text } = update(JSON.stringify(own, null, "\t"));
  expect(JSON.parse(text)).toMatchObject({
    ...own,
    scripts: { test: "vitest", "reconcile:test": ourTest },
  });
  expect(text).toMatch(/^\{\n\t"name"/);
  expect(command).toBe("npm run reconcile:test");
});

it.each(["{ damaged", "[]"])("leaves a package.json alone that is %s", (before) => {
  expect(update(before).text).toBe(before);
});
