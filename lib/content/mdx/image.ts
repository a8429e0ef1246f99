import { createHash } from "node:crypto";
import path from "node:path/posix";
import { imageSize } from "image-size";
import type { Root } from "mdast";
import { visit } from "unist-util-visit";
import type { ContentFiles } from "../files/files";
import { errorAt, type ContentIssue } from "../check/issue";

export interface TextImage {
  /** From the project's root. */
  readonly file: string;
  /** The URL path. It changes with the content, so browsers can cache it. */
  readonly address: string;
  readonly width: number;
  readonly height: number;
}

/** A text's images, by the URL written in the text. */
export type TextImages = Readonly<Record<string, TextImage>>;

/** The formats that all browsers support. They are detected from the content, not the extension. */
const formats = new Set(["png", "jpg", "gif", "webp", "avif", "svg"]);

/** The URL path of published images. */
export const imagesFolder = "/_reconcile/images";

export const imageFile = /\.(?:png|jpe?g|gif|webp|avif|svg)$/i;

/** Finds the images that a text shows: files beside it, or in a folder below or next to its own. */
export async function readImages(
  files: ContentFiles,
  file: string,
  tree: Root,
): Promise<{ images: TextImages; issues: readonly ContentIssue[] }> {
  const places = new Map<string, number>();
  visit(tree, "image", ({ url, position }) => {
    if (!places.has(url)) places.set(url, position?.start.line ?? 1);
  });
  const images: Record<string, TextImage> = {};
  const issues: ContentIssue[] = [];
  for (const [url, line] of places) {
    const found = await readImage(files, path.dirname(file), url);
    if (typeof found === "string") issues.push(errorAt("image-file", file, line, found));
    else images[url] = found;
  }
  return { images, issues };
}

/** The image, or what is wrong with it. */
export async function readImage(
  files: ContentFiles,
  folder: string,
  url: string,
): Promise<TextImage | string> {
  // In the first release, a lesson's images were in public/.
  if (url.startsWith("/")) {
    const image = await readImage(files, "public", `.${url}`);
    if (typeof image !== "string") return image;
  }
  if (/^(?:[a-z][a-z+.-]*:|\/)/i.test(url))
    return `external images are not supported. Put the file next to this text, and use its file name instead of ${url}`;
  const file = path.join(folder, decoded(url));
  const top = folder.split("/")[0] ?? "";
  const bytes = file.startsWith(`${top}/`) ? await files.readBytes(file) : null;
  // A case-insensitive file system finds files that others do not, so compare the exact name.
  const beside = bytes ? await files.list(path.dirname(file)) : await files.list(folder);
  if (!bytes || !beside.includes(file)) {
    const names = beside
      .filter((name) => imageFile.test(name))
      .map((name) => path.relative(folder, name));
    return `${file} does not exist. ${names.length > 0 ? `Available images: ${names.join(", ")}` : "Put the image next to this text"}`;
  }
  const size = sizeOf(bytes);
  if (!size) return `${file} is not a supported image format. Save it as PNG, JPEG, WebP or SVG`;
  const digest = createHash("sha256").update(bytes).digest("hex").slice(0, 20);
  return {
    file,
    address: `${imagesFolder}/${digest}.${size.format}`,
    width: size.width,
    height: size.height,
  };
}

function sizeOf(bytes: Uint8Array): { width: number; height: number; format: string } | null {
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

function decoded(url: string): string {
  try {
    return decodeURI(url);
  } catch {
    return url;
  }
}

/** Remark plugin: sets each image's URL and size, so that the page does not shift when it loads. */
export function placeImages(images: TextImages) {
  return (tree: Root): void => {
    visit(tree, "image", (node) => {
      const image = images[node.url];
      if (!image) return;
      node.url = image.address;
      const { width, height } = image;
      node.data = { hProperties: { width, height, loading: "lazy", decoding: "async" } };
    });
  };
}
