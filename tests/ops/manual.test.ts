/** Checks the links in the manual, and in the READMEs beside the code. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sourceFiles } from "@/scripts/build-tools/project-files";
import { root } from "@/scripts/launcher/root.mjs";

const pagesIn = (folder: string): string[] =>
  readdirSync(path.join(root, folder))
    .filter((name) => name.endsWith(".md"))
    .map((name) => path.posix.join(folder, name));

/** A page's text without its code blocks. */
const readProse = (page: string): string =>
  readFileSync(path.join(root, page), "utf8").replace(/^ *(`{3,})[^]*?^ *\1$/gm, "");

/** The anchors that GitHub gives to a page's headings. */
const readAnchors = (page: string): string[] =>
  [...readProse(page).matchAll(/^#+ (.*)/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );

/** A page's links to files of this repository, with paths from its root. */
function readLinks(page: string): { file: string; anchor: string | undefined }[] {
  const text = readProse(page).replace(/`[^`\n]*`/g, "");
  return [...text.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)].map(([, file, anchor]) => ({
    file: file ? path.posix.join(path.posix.dirname(page), file) : page,
    anchor,
  }));
}

it("has no link to a missing file or heading", () => {
  const readmes = sourceFiles(root, ["cluster", "lib", "scripts", "tests"]).filter(
    (file) => file.endsWith("/README.md") && !file.includes("fixtures"),
  );
  const broken = [...pagesIn("."), ...pagesIn("docs"), ...readmes].flatMap((page) =>
    readLinks(page)
      .filter(
        ({ file, anchor }) =>
          !existsSync(path.join(root, file)) ||
          (anchor !== undefined && !readAnchors(file).includes(anchor)),
      )
      .map(({ file, anchor = "" }) => `${page} links to ${file}#${anchor}`),
  );
  expect(broken).toEqual([]);
});

it("lists every page in the index", () => {
  const index = "docs/README.md";
  const listed = [index, ...readLinks(index).map(({ file }) => file)];
  expect(pagesIn("docs").filter((page) => !listed.includes(page))).toEqual([]);
});
