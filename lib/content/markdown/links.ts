/** Links and images that are not written in Markdown's own syntax. */
import type { Image } from "mdast";
import type { Builder } from "./rules";
import { text, withChildren, type Item, type Mark, type Placed } from "./nodes";
import { lineOf, quoted, type Reading } from "./reading";
import { noteUrl } from "./references";

type Properties = Readonly<Record<string, string | undefined>>;

/** Sets the sizes that are given in pixels. A percentage depends on another tool's page. */
export function setSize(image: Image, { width, height }: Properties): void {
  for (const [key, value] of Object.entries({ width, height })) {
    const pixels = Number(/^(\d+)(?:\.\d+)?(?:px)?$/.exec(value?.trim() ?? "")?.[1]);
    if (pixels > 0)
      image.data = { ...image.data, hProperties: { ...image.data?.hProperties, [key]: pixels } };
  }
}

function image({ url = "", alt = "", title, ...size }: Properties, { position }: Placed): Image {
  const node: Image = { type: "image", url, alt, title: title ?? null, position };
  setSize(node, size);
  return node;
}

/** @param at the text in which the URL is written */
export function imageOf(properties: Properties, at: Placed, reading: Reading): Image {
  noteUrl("image", properties.url ?? "", at, reading);
  return image(properties, at);
}

export function linkOf(url: string, children: readonly Item[], at: Placed, reading: Reading): Item {
  noteUrl("link", url, at, reading);
  return withChildren({ type: "link", url, title: null, position: at.position }, children);
}

/** Whether a URL may name a file of the course. */
export const isRelative = (url: string): boolean => /^(?![a-z][a-z\d+.-]*:|\/\/)\S/i.test(url);

/** A video or another embedded file. mdx/attachments.ts makes it a player or a named link, or leaves it out. */
export function embedOf(url: string, at: Placed, reading: Reading): Item {
  return { ...linkOf(url, [], at, reading), data: { isEmbed: true } } as Item;
}

export function looseLink(mark: Mark, builder: Builder): Item[] {
  return [linkOf(mark.groups.url ?? "", builder.read(mark.children), mark, builder.reading)];
}

/** Reads `[[note#heading|text]]` and `![[image.png|width]]`. */
export function wikilink(mark: Mark, { reading }: Builder): Item[] {
  const [written = "", ...labels] = (mark.groups.rest ?? "").split(/\\?\|/);
  const target = written.trim();
  const label = labels.join("|").trim();
  const isEmbed = mark.value.startsWith("!");
  reading.references.push({
    kind: isEmbed ? "embed" : "wikilink",
    target,
    ...(label && { label }),
    start: mark.position?.start.offset ?? 0,
    end: mark.position?.end.offset ?? 0,
    line: lineOf(mark),
  });
  if (isEmbed && /\.(?:png|jpe?g|gif|webp|avif|svg)$/i.test(target)) {
    const [size = "", width, height] = /(?:^|\|) *(\d+)(?:x(\d+))?$/.exec(label) ?? [];
    return [
      image({ url: target, alt: label.slice(0, label.length - size.length), width, height }, mark),
    ];
  }
  reading.warn(
    mark,
    isEmbed
      ? `${quoted(mark.value)} embeds another file, which is not supported, so only its name is shown. Copy its text here, or write a link`
      : `the wikilink ${quoted(mark.value)} is shown as plain text. Write [text](lesson:<id>), or import the whole folder of notes`,
  );
  return [text(label || target.replace(/^#/, ""), mark)];
}
