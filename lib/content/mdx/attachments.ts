/** The files in a lesson's folder that its text links to or plays, such as slides and videos. */
import { createHash } from "node:crypto";
import path from "node:path/posix";
import type { Image, Link, Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { warningAt, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import { lineOf } from "./elements";
import { findImage } from "./image-name";
import type { TextLinks, PublicFile, TextAttachments } from "../model/assets";

declare module "mdast" {
  interface LinkData {
    /** Is true on a link without a text that stands for a `<video>` or a similar element. */
    isEmbed?: boolean;
  }
}

/** In bytes. Some static hosts refuse a larger file. */
export const largestAttachment = 25 * 2 ** 20;

/** The URL path of published attachments. */
export const attachmentsFolder = "/_reconcile/files";

const video = /\.(?:mp4|m4v|webm|ogv|mov)$/i;
const audio = /\.(?:mp3|m4a|ogg|oga|wav|flac)$/i;
const viewable = /\.(?:pdf|png|jpe?g|gif|webp|avif)$/i;
const dataFile = /\.(?:txt|csv|json|ya?ml|toml|zip|gz|tgz|tar|(?:doc|ppt|xls)x?|od[tps])$/i;

/** Whether an image's URL names a video, a sound or a PDF, as in `![Demo](demo.mp4)`. */
export function isEmbeddedFile(url: string): boolean {
  const name = url.replace(/[?#][^/.]*$/, "");
  return video.test(name) || audio.test(name) || /\.pdf$/i.test(name);
}

/** Matches the files of a lesson that hold answers or private comments, and hidden files. */
const withheld =
  /\/(?:(?:quiz|mission)\.ya?ml|(?:en|zh)\.mdx?|predictions\.ts)$|\/(?:missions\/|generators\/|\.)/i;

export interface ReadAttachments {
  readonly attachments: TextAttachments;
  /** The file that each URL names, even if it is not published. */
  readonly named: ReadonlyMap<string, string>;
  readonly issues: readonly ContentIssue[];
}

/** @param links only those that lead to no page can name an attachment */
export async function readAttachments(
  files: ContentFiles,
  { file: text, tree }: { readonly file: string; readonly tree: Root },
  links: TextLinks,
): Promise<ReadAttachments> {
  const lines = new Map<string, number>();
  visit(tree, (node) => {
    if (node.type !== "link" && node.type !== "image") return;
    const leadsToPage = node.type === "link" && links[node.url] !== null;
    if (!leadsToPage && mayBeAttachment(node) && !lines.has(node.url))
      lines.set(node.url, lineOf(node));
  });
  const folder = path.dirname(text);
  const attachments = new Map<string, PublicFile>();
  const named = new Map<string, string>();
  const issues: ContentIssue[] = [];
  for (const [url, line] of lines) {
    const { file, match } = await findImage(files, folder, url);
    if (match === "none" || url.startsWith("/")) continue;
    named.set(url, file);
    const found = await attachmentIn(files, folder, file);
    if (typeof found === "string")
      issues.push(warningAt("reference-unknown", text, line, `${file} is not published. ${found}`));
    else attachments.set(url, found);
  }
  return { attachments: Object.fromEntries(attachments), named, issues };
}

/** GitHub's editor links an image to its own file. The page shows just the image. */
export function isImageLink({ url, children: [first] }: Link): boolean {
  return first?.type === "image" && first.url === url;
}

function mayBeAttachment(node: Link | Image): boolean {
  return node.type === "image" ? isEmbeddedFile(node.url) : !isImageLink(node);
}

/** The attachment, or the reason why the file cannot be one. */
async function attachmentIn(
  files: ContentFiles,
  folder: string,
  file: string,
): Promise<PublicFile | string> {
  if (!file.startsWith(`${folder}/`)) return "Put it into this lesson's folder";
  if (withheld.test(file.slice(folder.length)))
    return "A lesson's source, quiz, missions and hidden files never are. To share it, link to a copy with another name";
  const bytes = (await files.readBytes(file)) ?? new Uint8Array();
  if (bytes.length > largestAttachment)
    return `It is larger than ${largestAttachment / 2 ** 20} MiB. Put it on another server, and link to it there`;
  const name = publishedName(path.basename(file), bytes);
  const digest = createHash("sha256").update(name).update(bytes).digest("hex").slice(0, 20);
  return { file, address: `${attachmentsFolder}/${digest}/${name}` };
}

/**
 * A static host chooses a file's type by its name, and we cannot add headers there. So a file that
 * might run as a page or a script, such as HTML or SVG, ends in `.bin`, which browsers only download.
 */
function publishedName(name: string, bytes: Uint8Array): string {
  // A browser takes a file of an unknown type for HTML if it starts with a tag.
  const isMarkup = /^\s*(?:<|$)/.test(new TextDecoder().decode(bytes.subarray(0, 1500)));
  const isInert = !isMarkup && [video, audio, viewable, dataFile].some((type) => type.test(name));
  const extension = isInert ? path.extname(name) : "";
  // Apache also acts on the extensions in the middle of a name.
  const stem = name.slice(0, name.length - extension.length).normalize();
  const words = stem.match(/[\p{L}\p{M}\p{N}_]+/gu)?.join("-") ?? "file";

  // A file system allows 255 bytes, and a character has up to 4.
  const limit = /^[\w-]+$/.test(words) ? 80 : 60;
  return Array.from(words).slice(0, limit).join("") + (extension.toLowerCase() || ".bin");
}

/** Remark plugin: gives each attachment its URL. An embedded video or sound becomes a player. */
export function placeAttachments(attachments: TextAttachments) {
  function place(node: Nodes): Nodes[] {
    if ("children" in node && node.children.length > 0) {
      node.children = node.children.flatMap(place) as typeof node.children;
      if (node.type === "paragraph" && node.children.length === 0) return [];
    }
    if (node.type !== "link" && node.type !== "image") return [node];
    if (Object.hasOwn(attachments, node.url) && mayBeAttachment(node))
      return [createAttachmentNode(node, attachments[node.url]!)];
    return node.type === "link" && node.data?.isEmbed ? [] : [node];
  }
  return (tree: Root): void => void place(tree);
}

function createAttachmentNode(node: Link | Image, { file, address }: PublicFile): Nodes {
  const name = path.basename(file);
  const url = encodeURI(address) + (/#[^/.]*$/.exec(node.url)?.[0] ?? "");
  const isEmbed = node.type === "image" || node.data?.isEmbed;
  const label = (node.type === "image" && node.alt?.trim()) || name;
  const player = video.test(address) ? "video" : audio.test(address) ? "audio" : undefined;
  if (isEmbed && player) {
    const hProperties = { src: url, ariaLabel: label, controls: true, preload: "metadata" };
    return { type: "emphasis", children: [], data: { hName: player, hProperties } };
  }
  const children = isEmbed ? [{ type: "text", value: label } as const] : node.children;
  const opensInBrowser = player !== undefined || viewable.test(address);
  const hProperties = opensInBrowser ? {} : { download: name };
  return { type: "link", url, title: node.title, children, data: { hProperties } };
}
