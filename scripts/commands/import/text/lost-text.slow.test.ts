import { expect, it } from "vitest";
import { notesWith, pages, skippedIn, titlesIn, unconvertedIn } from "../testing";

it.each([
  ["---\ntitle: A long title of several words\nobjectives: [Locks]\n---\nb", ["3 field"]],
  ["---\nlayout: post\n注意: 这一节的内容不在考试范围之内\n---\nb", ["3 field"]],
  ["---\nlead: It is shown in the text.\n---\n{{ page.lead }}", []],
  ["a\n{% if site.term %}b{% else %}c{% endif %}", ["2 left-out"]],
  ["Write `{% comment %}a{% endcomment %}`.", ["1 left-out"]],
])("names the text that it leaves out of %j", async (text, expected) => {
  const { run } = notesWith({ "_config.yml": "", "a.md": text });
  expect(unconvertedIn(await run())).toEqual(expected);
});

it("keeps prose between two rules at the start of a note", async () => {
  const { run, body } = notesWith({ "a.md": "---\n\nGoal: locks\n\nRead this first.\n\n---\nb" });
  await run();
  expect(body("a")).toContain("Read this first.");
});

it("puts a preface first, and names the files that are no lessons", async () => {
  const imported = await notesWith(pages("前言.md", "1.md", "License.md", "os/SUMMARY.md")).run();
  expect(titlesIn(imported)).toEqual(["Notes: 前言, 1"]);
  expect(skippedIn(imported)).toEqual(["License.md excluded", "SUMMARY.md support"]);
});
