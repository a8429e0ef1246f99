/** The shortcodes and template tags of Hugo, Jekyll, Hexo, GitBook and HackMD. */
import { argumentsOf, hides, meaningOf, withOptions } from "./containers";
import type { Builder } from "./dialects";
import { imageOf } from "./links";
import { gap, text, type Item, type Mark } from "./nodes";
import { lineOf, quoted } from "./reading";

export function readShortcode(mark: Mark, builder: Builder): Item[] {
  const { reading } = builder;
  const isHugo = mark.value.startsWith("{{");
  const [, end, name = "", rest = ""] =
    /^\{\{?[<%]-?\s*(\/ *|end)?([\w./-]*)([^]*?)-?[>%]\}\}?$/.exec(mark.value) ?? [];
  const key = `{${name}`;
  if (end && name) return [{ type: "closing", key, value: mark.value, position: mark.position }];
  if (/^(?:toc|toc-tree|tableofcontents)$/.test(name)) return [];

  const { named, words, strings } = argumentsOf(rest);
  if (name === "figure" && named.has("src")) {
    const caption = named.get("caption") ?? named.get("title") ?? "";
    const image = {
      ...Object.fromEntries(named),
      url: named.get("src"),
      alt: named.get("alt") ?? caption,
    };
    return [gap, imageOf(image, mark, reading), gap, text(caption, mark), gap];
  }
  if (reading.closes(name) && !rest.trimEnd().endsWith("/")) {
    const isStyle = (word: string): boolean =>
      /^(?:note|tip|warning)$/.test(meaningOf([word]) ?? "") ||
      /^(?:default|primary|flat|modern|simple|no-icon)$/.test(word);
    const title =
      meaningOf([name]) === "group"
        ? ""
        : (strings[0] ?? words.filter((word) => !isStyle(word)).join(" "));
    // The name `hint` says only that this is a callout, whose kind is an argument.
    const names = [name === "hint" ? "callout" : name, ...words.slice(0, 1).filter(isStyle)];
    const closing = isHugo ? `{{< /${name} >}}` : `{% end${name} %}`;
    return [builder.open(key, closing, withOptions({ ...mark, names, title }, named))];
  }
  if (hides(meaningOf([name])) && !/^(?:if|unless|only|capture)$/.test(name)) {
    reading.refuse(
      lineOf(mark),
      `"${name}" hides text, but has no closing tag. Put that text between <details> and </details>, or between <!-- and -->`,
    );
    return [];
  }
  reading.warn(
    mark,
    `the shortcode ${quoted(mark.value)} is not supported, and is shown as text. Replace it with Markdown`,
  );
  return [text(mark.value, mark)];
}
