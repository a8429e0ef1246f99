import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { memoryFiles } from "../files/files";
import { renderMdx } from "./render";
import { stampedProject } from "../testing/stamped";
import type { Lesson } from "../types";
import { checkContent } from "../check/check-content";

/** A PNG's head: all that says its size. */
const png = (width: number, height: number) => {
  const bytes = Buffer.alloc(33);
  bytes.write("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "latin1");
  bytes.writeUInt32BE(width, 16);
  bytes.writeUInt32BE(height, 20);
  return bytes;
};

async function shown(written: string, files: Record<string, string | Uint8Array>) {
  const zh = "content/basics/loop/zh.mdx";
  const project = stampedProject();
  const content = await checkContent(
    memoryFiles({ ...project, ...files, [zh]: (project[zh] ?? "").replace("完。", written) }),
  );
  const lesson = content.built.get("build/content/lessons/loop.zh.json") as Lesson;
  return { ...content, html: renderToStaticMarkup(renderMdx(lesson, { Term: () => null })) };
}

test.each([
  ["![队列](queue.png)", "content/basics/loop/queue.png"],
  ["![队列](./images/queue.png)", "content/basics/loop/images/queue.png"],
  ["![队列](../queue.png)", "content/basics/queue.png"],
  ["![队列](<我的 图.png>)", "content/basics/loop/我的 图.png"],
  ["![队列](%E6%88%91.png)", "content/basics/loop/我.png"],
  ["![队列](/images/queue.png)", "public/images/queue.png"],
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
