import { expect, test } from "vitest";
import { normalizeSpaces } from "./decode";
import { memoryFiles } from "./files";
import { stampedProject } from "../testing/stamped";
import { checkContent } from "../assemble/check-content";

/** The same text as people's editors save it. */
const saved: readonly [string, (text: string) => Uint8Array][] = [
  ["with a byte-order mark", (text) => Buffer.from(`\ufeff${text}`)],
  ["with Windows' line ends", (text) => Buffer.from(text.replaceAll("\n", "\r\n"))],
  ["with old Macs' line ends", (text) => Buffer.from(text.replaceAll("\n", "\r"))],
  [
    "with no-break spaces in its markup",
    (text) => Buffer.from(text.replace(/(?<=^#+) |(?<=: )(?=\w)|^ {2}/gm, "\u00a0")),
  ],
];

test.each(saved)("a course saved %s is the same course", async (_how, save) => {
  const files = stampedProject();
  const others = Object.fromEntries(
    Object.entries(files).map(([file, text]) => [file, file.endsWith(".ts") ? text : save(text)]),
  );
  const { issues, built } = await checkContent(memoryFiles(others));
  expect(issues).toEqual([]);
  expect(built).toEqual((await checkContent(memoryFiles(files))).built);
});

test("each text in UTF-16 is refused by name", async () => {
  const files = stampedProject();
  for (const file of Object.keys(files).filter((name) => /\.(mdx?|yaml)$/.test(name))) {
    const saved = Buffer.from(`\ufeff${files[file]}`, "utf16le");
    const { issues } = await checkContent(memoryFiles({ ...files, [file]: saved }));
    expect(issues).toContainEqual(
      expect.objectContaining({ level: "error", code: "file-encoding", file }),
    );
  }
});

test("no-break spaces between words stay, those of markup and code go", () => {
  expect(normalizeSpaces("#\u00a0A\u00a0b\n-\u00a0c\u00a0d\n```ts\na\u00a0b\n```\ne\u00a0f")).toBe(
    "# A\u00a0b\n- c\u00a0d\n```ts\na b\n```\ne\u00a0f",
  );
});
