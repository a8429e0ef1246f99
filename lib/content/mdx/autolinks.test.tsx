import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { compileMdx } from "../compile/compile";
import { parseMdxText } from "../document/lesson-document";
import { renderMdx } from "../compile/render";

const link = (address: string, href = address) => `<a href="${href}">${address}</a>`;

test.each([
  [
    "代码在 https://example.com/a，然后继续读。",
    `代码在 ${link("https://example.com/a")}，然后继续读。`,
  ],
  ["见https://example.com/a?b=1&c然后读", `见${link("https://example.com/a?b=1&amp;c")}然后读`],
  [
    "（https://example.com）和 www.example.com、**重要**。",
    `（${link("https://example.com")}）和 ${link("www.example.com", "http://www.example.com")}、<strong>重要</strong>。`,
  ],
  [
    "先 https://a.example/b_(c)_d，再 https://d.example/，**很 重要**。",
    `先 ${link("https://a.example/b_(c)_d")}，再 ${link("https://d.example/")}，<strong>很 重要</strong>。`,
  ],
  ["(见 https://a.example/b.)。", `(见 ${link("https://a.example/b")}.)。`],
  [
    "[容器](https://zh.wikipedia.org/wiki/容器)和 `https://a.example，b`",
    `${link("容器", "https://zh.wikipedia.org/wiki/%E5%AE%B9%E5%99%A8")}和 <code>https://a.example，b</code>`,
  ],
  [
    "Read https://example.com/a_b, then “go”.",
    `Read ${link("https://example.com/a_b")}, then “go”.`,
  ],
])("a bare address ends where the address ends: %s", async (text, expected) => {
  const { document } = parseMdxText("a.mdx", text);
  const compiled = await compileMdx(document?.body ?? "", { heading: "Notes", back: "Back" });
  expect(renderToStaticMarkup(renderMdx(compiled, {}))).toBe(`<p>${expected}</p>`);
});

test("a tilde between numbers strikes nothing out", async () => {
  const compiled = await compileMdx("5~10 分钟，20~30 个，~~旧~~", {
    heading: "Notes",
    back: "Back",
  });
  expect(renderToStaticMarkup(renderMdx(compiled, {}))).toBe(
    "<p>5~10 分钟，20~30 个，<del>旧</del></p>",
  );
});
