import { expect, test } from "vitest";
import { diskFiles } from "../files/files";
import { projectRoot } from "../files/root";

/** A release tag, such as v1.34.3 or apache-curator-5.9.0, or a commit. */
const pinned = /^(?:[\da-f]{40}|[a-z-]*\d+\.\d+\.\d+)$/;

test("the lessons link to upstream's source at a release or a commit, never at a branch", async () => {
  const files = diskFiles(projectRoot());
  const links: { file: string; ref: string }[] = [];
  for (const file of (await files.list("content")).filter((name) => name.endsWith(".mdx")))
    for (const [, ref = ""] of ((await files.read(file)) ?? "").matchAll(
      /https:\/\/github\.com\/[^/\s]+\/[^/\s]+\/(?:blob|tree)\/([^/\s)]+)/g,
    ))
      links.push({ file, ref });
  expect(links.length).toBeGreaterThan(100);
  expect(links.filter(({ ref }) => !pinned.test(ref))).toEqual([]);
});
