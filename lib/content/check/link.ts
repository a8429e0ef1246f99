import type { Link, Parents } from "mdast";
import { errorAt, type ContentIssue } from "./issue";
import { leadsToLeftOut, type KnownIds } from "./known-names";
import { didYouMean } from "./suggest";
import type { MdxDocument } from "../read/lesson-document";

/**
 * Links to other pages name ids, never addresses: `lesson:workqueue`, `lesson:informer#store`, `lab:workqueue`, `#heading`;
 * anything else is an address on the web.
 */
export function checkLink(
  url: string,
  document: MdxDocument,
  known: KnownIds,
  line: number,
): ContentIssue[] {
  const unknown = (message: string) => [errorAt("reference-unknown", document.file, line, message)];
  const [target = "", hash] = url.split("#");
  if (target === "" && hash !== undefined) {
    return document.outline.headings.some(({ id }) => id === hash)
      ? []
      : unknown(`#${hash} is no heading of this page`);
  }
  if (leadsToLeftOut(url, known)) return [];
  const [, scheme, id = ""] = /^(lesson|lab):(.*)$/.exec(target) ?? [];
  if (scheme === "lesson")
    return known.lessons.has(id)
      ? []
      : unknown(`there is no lesson "${id}"${didYouMean(id, known.lessons)}`);
  // The capstone has a page among the labs, but no lab.ts.
  if (target === "lab:cluster") return [];
  if (scheme === "lab")
    return known.labs.has(id)
      ? []
      : unknown(`there is no lab "${id}"${didYouMean(id, known.labs)}`);
  if (/^mailto:[^\s@]+@[^\s@]+$/.test(url)) return [];
  // With Chinese punctuation in it, an address has run on into the sentence.
  if (/^https?:\/\/[^/\s，。、；！？]+([/?#][^\s，。、；！？]*)?$/.test(url)) return [];
  return unknown(
    `"${url}" is no link: write lesson:<id>, lab:<id>, #<heading> or a full https:// address`,
  );
}

/** A bare address ends before Chinese words (see bare-addresses.ts), unless it may go on in them: `https://…/wiki/容器`. */
export function checkBareAddress(
  link: Link,
  parent: Parents | undefined,
  file: string,
  line: number,
): ContentIssue[] {
  const [words] = link.children;
  const next = parent?.children[parent.children.findIndex((child) => child === link) + 1];
  if (words?.type !== "text" || words.value !== link.url || next?.type !== "text") return [];
  const [goesOn] = /^\p{Script=Han}+/u.exec(next.value) ?? [];
  if (!goesOn || !/[/=?#&_-]$/.test(link.url)) return [];
  return [
    errorAt(
      "markup-literal",
      file,
      line,
      `does the address end before "${goesOn}"? Write a space there, or the whole as a link: [words](${link.url}${goesOn})`,
    ),
  ];
}
