import { expect, it } from "vitest";
import { formatIssue } from "../issues/issue";
import { memoryFiles } from "../files/files";
import { readCourseImages } from "./course-images";

const svg = (inside = "") =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9">${inside}</svg>`;

it.each<[string, Record<string, string>, RegExp]>([
  ["missing", {}, /error .*content\/logo.svg does not exist\. Put the image in content\//],
  ["not an image", { "content/logo.svg": "Logo" }, /error .*Save it as/],
  ["huge", { "content/logo.svg": svg(" ".repeat(2e6)) }, /warning .*2000 kB/],
])("reports a logo that is %s", async (_name, files, message) => {
  const manifest = { logo: "logo.svg", modules: [], tracks: [] };
  const { issues } = await readCourseImages(memoryFiles(files), manifest);
  expect(issues.map(formatIssue)).toEqual([expect.stringMatching(message)]);
});
