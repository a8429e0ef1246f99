import { hash } from "node:crypto";
import path from "node:path/posix";
import { unescape } from "node:querystring";
import { imageSize } from "image-size";
import type { Image, Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import type { ContentFiles } from "../files/files";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { isEmbeddedFile } from "./attachments";
import { findImage } from "./image-name";
import type { TextImage, TextImages } from "../model/assets";
import { unparsedLinks, type UnparsedLink } from "./unparsed-links";
import { placeOf, type Place } from "./elements";

/** The formats that all browsers support. They are detected from the content, not the extension. */
const formats = new Set(["png", "jpg", "gif", "webp", "avif", "svg", "bmp", "ico"]);

/** The URL path of published images. */
export const imagesFolder = "/_reconcile/images";

export const imageFile = /\.(?:png|jpe?g|gif|webp|avif|svg|bmp|ico)$/i;

export interface ImageProblem {
  readonly problem: string;
  /** The file that the author probably means. */
  readonly meant?: string;
}

/** Such an image is part of the text, and needs no file. */
export const embedded = /^data:image\//i;
const remote = /^(?:https?:)?\/\//i;

export interface ReadImages {
  readonly images: TextImages;
  /** The files that the text means to show, even if it has a mistake there. */
  readonly named: readonly string[];
  readonly issues: readonly ContentIssue[];
}

/**
 * Finds the images that a text shows: files beside it, or in a folder below or next to its own.
 * @param attached the URLs that name attachments. One in an image's place is a video or a PDF
 */
export async function readImages(
  files: ContentFiles,
  file: string,
  tree: Root,
  attached?: ReadonlyMap<string, string>,
): Promise<ReadImages> {
  const folder = path.dirname(file);
  const places = new Map<string, Place>();
  const unparsed: UnparsedLink[] = [];
  visit(tree, (node) => {
    if (node.type === "image" && !places.has(node.url) && !embedded.test(node.url))
      places.set(node.url, placeOf(node, file));
    unparsed.push(...unparsedLinks(node));
  });
  const images: Record<string, TextImage> = {};
  const named: string[] = [];
  const issues: ContentIssue[] = [];
  for (const [url, place] of places) {
    if (attached?.has(url) && isEmbeddedFile(url)) continue;
    const found = await readImage(files, folder, url);
    if ("problem" in found) {
      // The author sees such a file in a browser, and has no reason to look for a warning.
      const isServed = url.startsWith("/") && (await files.readBytes(`public${unescape(url)}`));
      issues.push(
        (isServed ? errorAt : warningAt)("image-file", place.file, place.line, found.problem),
      );
      if (!found.meant) continue;
      named.push(found.meant);
      const meant = await imageIn(files, found.meant);
      if (meant) images[url] = meant;
    } else {
      images[url] = found;
      named.push(found.file);
    }
  }
  // The text's check reports these.
  for (const { target } of unparsed) named.push((await findImage(files, folder, target)).file);
  return { images, named, issues };
}

/** The image, or what is wrong with it. */
export async function readImage(
  files: ContentFiles,
  folder: string,
  url: string,
): Promise<TextImage | ImageProblem> {
  const { file, match } = url.startsWith("/")
    ? { file: url, match: "none" }
    : await findImage(files, folder, url);
  if (match === "other-case") {
    return {
      problem: `${url} differs only in case from the file ${file}. Spell it as the file does`,
      meant: file,
    };
  }
  const top = `${folder.split("/")[0]}/`;
  if (match === "none" && (/^(?:[a-z][a-z+.-]*:|\/)/i.test(url) || !file.startsWith(top))) {
    return {
      problem: `${remote.test(url) ? "pages load nothing from other servers, so readers get a link in place of this image" : `this image is outside the course's folder ${top}`}. Put the file next to this text, and use its file name instead of ${url}`,
    };
  }
  if (match === "none") {
    const names = (await files.list(folder))
      .filter((name) => imageFile.test(name))
      .map((name) => path.relative(folder, name));
    return {
      problem: `${file} does not exist. ${names.length > 0 ? `Available images: ${names.join(", ")}` : "Put the image next to this text"}`,
    };
  }
  return (
    (await imageIn(files, file)) ?? {
      problem: `${file} is not a supported image format. Save it as PNG, JPEG, WebP or SVG`,
      meant: file,
    }
  );
}

async function imageIn(files: ContentFiles, file: string): Promise<TextImage | null> {
  const bytes = await files.readBytes(file);
  const size = bytes && recognizeImage(bytes);
  if (!bytes || !size) return null;
  const digest = hash("sha256", bytes).slice(0, 20);
  return {
    file,
    address: `${imagesFolder}/${digest}.${size.format}`,
    width: size.width,
    height: size.height,
  };
}

interface Size {
  readonly width: number;
  readonly height: number;
  readonly format: string;
}

/** Returns the format and size of an image, or null if browsers cannot show these bytes as one. */
export function recognizeImage(bytes: Uint8Array): Size | null {
  // A web page is not an image, although it may contain an SVG logo.
  const start = new TextDecoder().decode(bytes.subarray(0, 1000));
  if (/^\s*<(?:!doctype html|html)\b/i.test(start)) return null;
  return sizeOf(bytes) ?? svgSizeOf(bytes);
}

function sizeOf(bytes: Uint8Array): Size | null {
  try {
    const { width, height, type = "", orientation = 1 } = imageSize(bytes);
    if (!formats.has(type)) return null;
    // EXIF orientations 5 to 8 swap width and height.
    return orientation < 5
      ? { width: Math.round(width), height: Math.round(height), format: type }
      : { width: height, height: width, format: type };
  } catch {
    return null;
  }
}

/** image-size reads only the start of a file, and draw.io puts a whole diagram into the first tag. */
function svgSizeOf(bytes: Uint8Array): Size | null {
  const tag = /<svg\s(?:"[^"]*"|'[^']*'|[^>"'])*>/.exec(new TextDecoder().decode(bytes))?.[0];
  if (!tag?.includes("http://www.w3.org/2000/svg")) return null;
  const sizes = tag.match(/\s(?:width|height|viewBox)=(?:"[^"]*"|'[^']*')/g) ?? [];
  // A browser gives an SVG without a size this one.
  return (
    sizeOf(Buffer.from(`<svg ${sizes.join("")}>`)) ?? { width: 300, height: 150, format: "svg" }
  );
}

/**
 * Remark plugin: sets each image's URL and size, so that the page does not shift when it loads.
 * A remote image becomes a link, and a missing one a note.
 */
export function placeImages(images: TextImages) {
  function place(node: Nodes, outerLink?: string): Nodes {
    if ("children" in node) {
      const link = node.type === "link" ? node.url : outerLink;
      node.children = node.children.map((child) => place(child, link)) as typeof node.children;
    }
    if (node.type !== "image" || embedded.test(node.url)) return node;
    const image = Object.hasOwn(images, node.url) ? images[node.url] : undefined;
    if (!image) return standIn(node, outerLink);
    const hProperties = { ...shownSize(node, image), loading: "lazy", decoding: "async" };
    return {
      ...node,
      url: image.address,
      data: { hProperties: { ...node.data?.props, ...hProperties } },
    };
  }
  return (tree: Root): void => void place(tree);
}

function standIn({ url, alt }: Image, link: string | undefined): Nodes {
  const address = link && remote.test(link) ? link : url;
  const name = alt?.trim() || (remote.test(url) ? address : unescape(url.replace(/.*[/\\]/, "")));
  const text = { type: "text", value: name } as const;
  if (!remote.test(url))
    return { type: "mdxJsxTextElement", name: "MissingImage", attributes: [], children: [text] };
  return link !== undefined
    ? text
    : { type: "link", url: url.replace(/^\/\//, "https://"), children: [text] };
}

/** The size that the text asks for, with the image's proportions. */
function shownSize(node: Image, image: TextImage): { width: number | string; height?: number } {
  const { width, height } = node.data?.hProperties ?? {};
  if (/^[\d.]+%$/.test(String(width))) return { width: String(width) };
  const pixels = (size: unknown) => Number(/^([\d.]+)(?:px)?$/.exec(String(size))?.[1]);
  const scale = pixels(width) / image.width || pixels(height) / image.height || 1;
  return { width: Math.round(image.width * scale), height: Math.round(image.height * scale) };
}
