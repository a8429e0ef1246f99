import { expect, test } from "vitest";
import { compareDocTranslation, stampDocTranslation } from "./doc-translations";

const source =
  "# Hosting\n\nIntro\n\n## Backups\n\n```sh\n# not a heading\n```\n\n## The `.env` file\n\nText\n";
const chinese = "# 部署\n\n简介\n\n## 备份\n\n略\n\n## 配置\n\n正文\n";
const found = (english: string, translation: string) =>
  compareDocTranslation("README.md", english, translation).map(
    ({ code, file, line }) => `${file}:${line} ${code}`,
  );

test("a translation needs stamps, and is current once it has them", () => {
  expect(found(source, chinese)).toEqual(["README.zh.md:1 translation-unstamped"]);
  expect(found(source, stampDocTranslation(source, chinese))).toEqual([]);
});

test("an edit makes its own section stale, until that section is stamped", () => {
  const edited = source.replace("Text", "New text").replace("Intro", "New intro");
  const stamped = stampDocTranslation(source, chinese);
  expect(found(edited, stamped)).toEqual([
    "README.zh.md:1 translation-stale",
    "README.zh.md:9 translation-stale",
  ]);
  expect(found(edited, stampDocTranslation(edited, stamped, ["the-env-file"]))).toEqual([
    "README.zh.md:1 translation-stale",
  ]);
  expect(found(`${source}\n## More\n`, stamped)).toEqual(["README.zh.md:1 translation-missing"]);
});

test("a second page is not taken for a section", () => {
  expect(() => stampDocTranslation(source, chinese, ["docs/b.md"])).toThrow(/no section "docs\/b/);
});
