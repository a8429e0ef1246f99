/** The shortcodes and template tags of Hugo, Jekyll, Hexo, GitBook and HackMD. */
import { imageFile } from "../mdx/image";
import {
  argumentsOf,
  containerMeaning,
  hidesContent,
  meaningOf,
  parseTitle,
  withOptions,
} from "./containers";
import type { Builder } from "./rules";
import type { Extension } from "../schema/dialects";
import { embedOf, imageOf, isRelative } from "./links";
import { gap, text, type Item, type Mark } from "./nodes";
import { quoted } from "./reading";
import { reportUnshownArguments } from "./unshown-text";

/** The extension that a text needs if it starts with a shortcode or a Liquid tag. */
export function templateExtension(written: string): Extension | undefined {
  if (!written.startsWith("{")) return undefined;
  return written.startsWith("{{") ? "shortcodes" : "liquid";
}

const videoSites = new Map([
  ["youtube", "https://www.youtube.com/watch?v="],
  ["vimeo", "https://vimeo.com/"],
  ["bilibili", "https://www.bilibili.com/video/"],
]);

/** GitBook draws a frame around a code block or a link with these. */
const gitBookFrames = /^(?:code|content-ref)$/;

/** The address of the video or page that a shortcode embeds. */
function embeddedPage(name: string, argument: string): string | undefined {
  const site = videoSites.get(name);
  if (site && /^[\w-]+$/.test(argument)) return site + argument;
  const embeds = site !== undefined || /^(?:video|embed|iframe)$/.test(name);
  return embeds && /^https?:\/\//.test(argument) ? argument : undefined;
}

export function readShortcode(mark: Mark, builder: Builder): Item[] {
  const { reading } = builder;
  const isHugo = mark.value.startsWith("{{");
  // `end` is the `/` or `end` of a closing tag, and `rest` has the arguments.
  const [, end, name = "", rest = ""] =
    /^\{\{?[<%]-?\s*(\/ *|end)?([\w./-]*)([^]*?)-?[>%]\}\}?$/.exec(mark.value) ?? [];
  const key = `{${name}`;
  if (end && name) return [{ type: "closing", key, value: mark.value, position: mark.position }];
  if (/^(?:toc|toc-tree|tableofcontents)$/.test(name)) return [];

  const { named, words, strings } = argumentsOf(rest);
  const reportUnshown = (...shown: unknown[]): void =>
    reportUnshownArguments({ named, strings }, shown, mark, reading);
  const closing = isHugo ? `{{< /${name} >}}` : `{% end${name} %}`;

  // An image or video may enclose its caption.
  const openIfClosed = (): Item[] => {
    const next = new RegExp(String.raw`[<%]-?\s*(/ *|end)?${name}\b`, "g");
    next.lastIndex = mark.position?.end.offset ?? 0;
    const isClosed = reading.closes(name) && next.exec(reading.source)?.[1];
    return isClosed ? [builder.open(key, closing, { ...mark, names: ["div"] })] : [];
  };

  const [firstArgument = ""] = rest.trim().replace(/["']/g, "").split(/\s+/);
  // A Jekyll site defines its own figures, as in `{% include figure.html path="a.png" %}`.
  const includedImages =
    name === "include" && /fig|img|image/.test(firstArgument)
      ? [...named.values()].filter((value) => imageFile.test(value))
      : [];
  const source = includedImages[0] ?? named.get("src") ?? named.get("url");
  const url = source ?? (rest.trim().match(/^["']/) ? strings[0] : firstArgument) ?? "";
  const isImage = source !== undefined || imageFile.test(url);
  const isFigure =
    includedImages.length === 1 ||
    (/^(?:figure|img|image|picture|asset_img)$/.test(name) && isImage);

  // A theme may have its own name for a figure.
  const showsImage = imageFile.test(source ?? "") && !meaningOf([name]) && !reading.closes(name);
  if (isFigure || (isHugo && showsImage)) {
    if (!isFigure)
      reading.warn(mark, `${quoted(mark.value)} is not supported, and is replaced by its image`);
    const caption = named.get("caption") ?? named.get("title") ?? named.get("description") ?? "";
    const image = {
      ...Object.fromEntries(named),
      url,
      alt: named.get("alt") ?? caption,
      // A title would become a second caption.
      title: undefined,
    };
    reportUnshown(caption);
    const captionNodes = builder.read(parseTitle(caption, mark, reading));
    return [gap, imageOf(image, mark, reading), gap, ...captionNodes, gap, ...openIfClosed()];
  }

  const page = embeddedPage(name, named.get("id") ?? url);
  if (page) {
    reading.warn(mark, `${quoted(mark.value)} is not supported, and is replaced by a link`);
    const link: Item = { type: "link", url: page, children: [text(page)], position: mark.position };
    return [gap, link, gap, ...openIfClosed()];
  }
  if (/^(?:video|audio|file)$/.test(name) && isRelative(url)) {
    reportUnshown();
    return [gap, embedOf(url, mark, reading), gap, ...openIfClosed()];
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
    const type = name === "hint" ? "callout" : gitBookFrames.test(name) ? "div" : name;
    const names = [type, ...words.slice(0, 1).filter(isStyle)];
    // Without the name of an unknown shortcode, `unlessOn linux` would read as "linux".
    const label = title && !meaningOf(names) ? `${name} ${title}` : title;
    const container = withOptions({ ...mark, names, title: label }, named);
    const meaning = containerMeaning(container);
    // An unknown shortcode gets a warning of its own, and a private one shows nothing.
    if (meaning && meaning !== "private") reportUnshown(container.title);
    return [builder.open(key, closing, container)];
  }

  if (hidesContent(meaningOf([name])) && !/^(?:if|unless|only|capture)$/.test(name)) {
    const message = `"${name}" hides text, but has no closing tag. Put that text between <details> and </details>, or between <!-- and -->`;
    if (rest.trimEnd().endsWith("/")) reading.reportUnclearEnd(mark, message);
    else reading.refuse(mark, message);
    return [];
  }

  reading.warn(
    mark,
    `the shortcode ${quoted(mark.value)} is not supported, and is shown as text. Replace it with Markdown`,
  );
  return [text(mark.value, mark)];
}
