import path from "node:path/posix";
import { unescape } from "node:querystring";
import { slug } from "github-slugger";
import type { Link, Nodes, Parents } from "mdast";
import { visit } from "unist-util-visit";
import { studentPackageName } from "@/lib/config/student-package";
import { isLocale } from "@/lib/i18n/locales";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { leadsToLeftOut, type KnownIds } from "../model/known-ids";
import { didYouMean } from "../issues/suggest";
import { isImageLink } from "../mdx/attachments";
import type { TextLinks } from "../model/assets";
import { unparsedLinks } from "../mdx/unparsed-links";
import type { MdxDocument, Outline } from "../model/document";
import { topSection } from "../document/outline";
import { localeOfText } from "../files/text-file";

/** Where a link leads. */
interface Target {
  /** Null if it leads nowhere. */
  readonly url: string | null;
  readonly problem?: string;
}

/** The pages that every course has. */
const fixedPages = /^(?:|course|glossary|missions|progress|review|labs\/cluster)$/;

/** The id that a link's fragment leads to. The fragment may be percent-encoded, or a heading's text. */
export function findAnchor({ anchors }: Outline, fragment: string): string | undefined {
  const decoded = unescape(fragment).normalize();
  const name = [fragment, decoded, slug(decoded)].find((each) => anchors.has(each));
  if (name === undefined) return /^(?:top)?$/i.test(fragment) ? topSection : undefined;
  // The id of a title may itself be an alias.
  const id = anchors.get(name) ?? name;
  return anchors.get(id) ?? id;
}

/** The links of a text that the page must change: those that name a file or a heading, and those that lead nowhere. */
export function resolveLinks(document: MdxDocument, known: KnownIds): TextLinks {
  const changed = new Map<string, string | null>();
  visit(document.tree, "link", ({ url }) => {
    const target = targetOf(url, document, known);
    if (target.url !== url) changed.set(url, target.url);
  });
  return Object.fromEntries(changed);
}

/** A `lesson:` or `lab:` link to nothing is an error. Any other dead link is a warning, and is shown as text. */
export function checkLink(
  link: Link,
  document: MdxDocument,
  known: KnownIds,
  line: number,
): ContentIssue[] {
  const { problem } = targetOf(link.url, document, known);
  if (!problem || isImageLink(link)) return [];
  const report = /^(?:lesson|lab):/.test(link.url) ? errorAt : warningAt;
  const missing = `the embedded file "${link.url}" is not in this lesson's folder, so it is left out`;
  return [report("reference-unknown", document.file, line, link.data?.isEmbed ? missing : problem)];
}

/** Checks the URLs in an island's HTML. The build cannot change them, as it does those of the text. */
export function checkIslandUrls(
  island: Nodes,
  document: MdxDocument,
  known: KnownIds,
  line: number,
): ContentIssue[] {
  // Fragments, the site's own assets and external URLs need no check.
  const localUrls = island.data?.markup?.urls.filter(
    (url) => !/^(?:#|\/\/|\/_reconcile\/|(?!lesson:|lab:)[a-z][a-z\d+.-]*:)/i.test(url),
  );
  return (localUrls ?? []).flatMap((url) => {
    const target = targetOf(url, document, known);
    if ((target.url === url || target.url === null) && !target.problem) return [];
    const message = `this component refers to "${url}", which is no lesson, lab or mission of this course. Use lesson:<id> or lab:<id>, or import the file to get its URL`;
    return warningAt("reference-unknown", document.file, line, message);
  });
}

function targetOf(url: string, { file, outline }: MdxDocument, known: KnownIds): Target {
  const deadLink = (problem: string): Target => ({ url: null, problem });
  // A URL is split into its target and its fragment, and below the target into its scheme and the rest.
  const [, target = "", fragment] = /^([^#]*)(?:#(.*))?$/s.exec(url) ?? [];
  if (target === "") {
    const id = findAnchor(outline, fragment ?? "");
    if (id === undefined)
      return deadLink(`the link target #${fragment} does not match any heading on this page`);
    return { url: fragment === undefined ? null : `#${id}` };
  }
  const [, scheme, id = ""] = /^([a-z][a-z\d+.-]*):(.*)$/i.exec(target) ?? [];
  if (leadsToDraft(target, path.dirname(file), known)) return { url: null };
  if (scheme === "lesson" || scheme === "lab") {
    const ids = scheme === "lesson" ? known.lessons : known.labs;
    // The capstone has a page among the labs, but no lab.ts.
    if (ids.has(id) || target === "lab:cluster" || leadsToLeftOut(url, known)) return { url };
    return { url, problem: `there is no ${scheme} "${id}"${didYouMean(id, ids)}` };
  }
  if (url.startsWith("//")) return { url: `https:${url}` };
  if (/^(?:mailto|tel|ftps?):./i.test(url)) return { url };
  if (/^https?:\/\/[^/\s]/i.test(url)) {
    const punctuation = /[，。、；！？]/.exec(url)?.[0];
    const problem = `invalid link target "${url}". It has "${punctuation}", so it has probably swallowed part of the sentence`;
    return punctuation ? { url, problem } : { url };
  }
  if (!scheme) {
    const place = placeOf(target);
    if (place.startsWith("/") && isPage(place, known)) return { url };
    const lesson = lessonAt(place, path.dirname(file), known.lessonFolders);
    if (lesson) return { url: `lesson:${lesson}${fragment ? `#${fragment}` : ""}` };
  }
  return deadLink(
    `the link to "${url}" leads to no page of this course, so it is shown as plain text. Use the path of another lesson's text or of a file in this lesson's folder, lesson:<id>, lab:<id> or a full https:// URL`,
  );
}

const placeOf = (target: string): string =>
  unescape(target.replace(/\?.*/, "")).replaceAll("\\", "/");

/** Such a link is plain text until the draft is published. */
function leadsToDraft(target: string, folder: string, { drafts }: KnownIds): boolean {
  if (!drafts) return false;
  const { lessons, labs, missions, folders } = drafts;
  const ids: Record<string, readonly string[]> = {
    lesson: lessons,
    learn: lessons,
    lab: labs,
    labs,
    missions,
  };
  const [, kind, id = ""] =
    /^(lesson|lab):(.+)/.exec(target) ??
    /^\/\w+\/(learn|labs|missions)\/([^/?]+)/.exec(target) ??
    [];
  if (kind) return ids[kind]!.includes(id);

  const draftFolders = new Map(folders.map((each) => [each, each]));
  return lessonAt(placeOf(target), folder, draftFolders) !== undefined;
}

function isPage(place: string, { lessons, labs, missions }: KnownIds): boolean {
  const [locale = "", ...parts] = place.split("/").filter(Boolean);
  const [kind, id = "", ...more] = parts;
  if (!isLocale(locale)) return place === "/" || place === `/${studentPackageName}`;
  const ids = { learn: lessons, labs, missions };
  return (
    fixedPages.test(parts.join("/")) ||
    (more.length === 0 && Object.entries(ids).some(([name, all]) => name === kind && all.has(id)))
  );
}

/** The lesson whose folder or text is at a path from `folder`. */
function lessonAt(
  place: string,
  folder: string,
  lessonFolders: KnownIds["lessonFolders"],
): string | undefined {
  const resolved = path.join(place.startsWith("/") ? "." : folder, place).replace(/\/$/, "");
  if (localeOfText(resolved)) return lessonFolders?.get(path.dirname(resolved));
  // Notes that were files side by side are now folders side by side.
  const beside = path.join(folder, "..", place).replace(/\.mdx?$/, "");
  return (
    lessonFolders?.get(resolved) ?? (/\.mdx?$/.test(place) ? lessonFolders?.get(beside) : undefined)
  );
}

/** A bare URL ends before Chinese text (see mdx/autolinks.ts). Reports one that might continue into it: `https://…/wiki/容器`. */
export function checkBareAddress(
  link: Link,
  parent: Parents | undefined,
  file: string,
  line: number,
): ContentIssue[] {
  const [words] = link.children;
  const next = parent?.children[parent.children.findIndex((child) => child === link) + 1];
  if (words?.type !== "text" || words.value !== link.url || next?.type !== "text") return [];
  const [followingChinese] = /^\p{Script=Han}+/u.exec(next.value) ?? [];
  if (!followingChinese || !/[/=?#&_-]$/.test(link.url)) return [];
  return [
    warningAt(
      "markup-literal",
      file,
      line,
      `it is unclear whether "${followingChinese}" is part of the URL. If not, add a space before it. If so, write a link: [text](${link.url}${followingChinese})`,
    ),
  ];
}

/** Reports the images and links in a paragraph that readers would see as raw markup. */
export function checkUnparsedLinks(node: Nodes, file: string): ContentIssue[] {
  return unparsedLinks(node).map(({ isImage, target, line }) =>
    warningAt(
      "markup-literal",
      file,
      line,
      isImage
        ? `readers would see this image's markup as text. Write it as ![alt text](<${target}>). A name with a space needs the angle brackets`
        : `readers would see the link to "${target}" as text. Use a full https:// URL, with %20 for each space`,
    ),
  );
}
