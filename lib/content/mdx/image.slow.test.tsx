import { fromMarkdown } from "mdast-util-from-markdown";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { formatIssue } from "../issues/issue";
import { diskFiles, memoryFiles } from "../files/files";
import { projectRoot } from "../files/root";
import { readImage, readImages } from "./image";
import { renderMdx } from "../compile/render";
import { stampedProject } from "../testing/stamped";
import type { Lesson } from "../model/types";
import { checkContent } from "../assemble/check-content";

/** A PNG's head: all that says its size. */
const png = (width: number, height: number) => {
  const bytes = Buffer.alloc(33);
  bytes.write("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "latin1");
  bytes.writeUInt32BE(width, 16);
  bytes.writeUInt32BE(height, 20);
  return bytes;
};

function check(written: string, files: Record<string, string | Uint8Array>) {
  const zh = "content/basics/loop/zh.mdx";
  const project = stampedProject();
  return checkContent(
    memoryFiles({ ...project, ...files, [zh]: (project[zh] ?? "").replace("完。", written) }),
  );
}

async function shown(written: string, files: Record<string, string | Uint8Array>) {
  const content = await check(written, files);
  const lesson = content.built.get("build/content/lessons/loop.zh.json") as Lesson;
  return { ...content, html: renderToStaticMarkup(renderMdx(lesson, { Term: () => null })) };
}

test.each([
  ["![队列](queue.png)", "content/basics/loop/queue.png"],
  ["![队列](./images/queue.png)", "content/basics/loop/images/queue.png"],
  ["![队列](../queue.png)", "content/basics/queue.png"],
  ["![队列](<我的 图.png>)", "content/basics/loop/我的 图.png"],
  ["![队列](%E6%88%91.png)", "content/basics/loop/我.png"],
  ["![队列](résumé.png)", "content/basics/loop/résumé.png".normalize("NFD")],
  ["![队列](re%CC%81sume%CC%81.png)", "content/basics/loop/résumé.png"],
  ["![队列](../がぞう/a.png)", "content/basics/がぞう/a.png".normalize("NFD")],
  ["![队列](<at 9.41 AM.png>)", "content/basics/loop/at 9.41\u202fAM.png"],
  ["![队列](a%23b%26c%2Bd%402x.PNG)", "content/basics/loop/a#b&c+d@2x.PNG"],
  ["![队列](c#?.png)", "content/basics/loop/c#?.png"],
  ["![队列](a%20b.png)", "content/basics/loop/a%20b.png"],
  ["![队列](100%%20full.png)", "content/basics/loop/100% full.png"],
  ["![队列](fig:1.png)", "content/basics/loop/fig:1.png"],
  ["![队列](.\\images\\queue.png)", "content/basics/loop/images/queue.png"],
  ["![队列](queue.png?raw=true)", "content/basics/loop/queue.png"],
  ["![队列][q]\n\n[q]: queue.png", "content/basics/loop/queue.png"],
])("%s shows that file, with its size", async (written, file) => {
  const { issues, images, html } = await shown(written, { [file]: png(640, 200) });
  expect(issues).toEqual([]);
  const [image] = images;
  expect(image).toMatchObject({ file, width: 640, height: 200 });
  expect(html).toContain(
    `<img src="${image?.address}" alt="队列" width="640" height="200" loading="lazy" decoding="async"/>`,
  );
});

test.each([
  ["![队列](disk cache.png)", "disk cache.png", "](<disk cache.png>)"],
  ['![`队列`](disk cache.png "标题")', "disk cache.png", "](<disk cache.png>)"],
  ["**![队列](my logo@2x.png)**", "my logo@2x.png", "](<my logo@2x.png>)"],
  ["![队列](queue (1).png)", "queue (1).png", "](<queue (1).png>)"],
  ["![队列](a(1.png)", "a(1.png", "](<a(1.png>)"],
  ["![队列](a.png =100x50)", "a.png", "](<a.png>)"],
  ["![[a b.png]]", "a b.png", "](<a b.png>)"],
  ["![队列](queue.png)", "Queue.PNG", "differs only in case"],
])("%s is reported at its line, and %s is not called unused", async (written, name, advice) => {
  const { issues } = await check(written, { [`content/basics/loop/${name}`]: png(1, 1) });
  expect(issues.map(formatIssue)).toEqual([expect.stringContaining("zh.mdx:23 ")]);
  expect(issues[0]?.message).toContain(advice);
});

test.each(["[讲义](lecture notes.pdf)", "[讲义](https://example.org/lecture notes)"])(
  "%s is reported, because readers would see its markup",
  async (written) => {
    const { issues } = await check(written, {});
    expect(issues.map(formatIssue)).toEqual([expect.stringMatching(/zh\.mdx:23 .*%20/)]);
  },
);

test("an image in public/ is an error, because that folder is no part of a course", async () => {
  const files = { "content/basics/loop/en.md": "![Queue](/a.png)", "public/a.png": png(1, 1) };
  const tree = fromMarkdown(files["content/basics/loop/en.md"]);
  const { issues } = await readImages(memoryFiles(files), "content/basics/loop/en.md", tree);
  expect(issues.map(formatIssue)).toEqual([expect.stringMatching(/en\.md:1 error .*\/a\.png/)]);
});

test("code that looks like a link is not reported, and neither is macOS's metadata", async () => {
  const written = "`![图](a b.png)` 和 handlers[0](a, b)。";
  expect((await check(written, { "content/basics/loop/._a.png": "" })).issues).toEqual([]);
});

test("a name that matches exactly wins over one that looks the same", async () => {
  const files = { "content/basics/loop/ａ.png": png(1, 1), "content/basics/loop/a.png": png(2, 2) };
  const { images } = await shown("![队列](ａ.png) ![队列](a.png)", files);
  expect(images).toMatchObject([{ width: 1 }, { width: 2 }]);
});

test.each(["", "mdx", "a%00.png", `${"a".repeat(300)}.png`])(
  "a name that the file system cannot read is reported (%#)",
  async (url) => {
    const files = diskFiles(projectRoot());
    expect(await readImage(files, "lib/content", url)).toMatchObject({
      problem: expect.stringContaining("does not exist"),
    });
  },
);

test("a drawing's size is its view box", async () => {
  const svg = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 300 100"></svg>';
  const { images } = await shown("![队列](q.svg)", { "content/basics/loop/q.svg": svg });
  expect(images).toMatchObject([{ width: 300, height: 100 }]);
});

test("another image has another address, so that browsers may keep the first", async () => {
  const file = "content/basics/loop/a.png";
  const one = await shown("![队列](a.png)", { [file]: png(1, 1) });
  const two = await shown("![队列](a.png)", { [file]: png(1, 2) });
  expect(one.images[0]?.address).not.toBe(two.images[0]?.address);
});
