/** A parsed text, as the checks and the compiler receive it. */
import type { ContentIssue } from "../issues/issue";
import type { Heading } from "./types";
import type { Root } from "mdast";
import type { Locale } from "@/lib/i18n/locales";
import type { FrontMatter } from "../schema/lesson";

export interface Section {
  readonly id: string;
  readonly line: number;
  /** A translation stores this, to detect later changes to its source. */
  readonly hash: string;
}

/** A heading, or a `<Fold>`, whose id can be used wherever a heading's can. */
export interface OutlineHeading extends Heading {
  readonly line: number;
  readonly isFold?: true;
  /** Its id comes from its text, so a translation has another one. */
  readonly isGenerated?: true;
}

export interface Outline {
  readonly headings: readonly OutlineHeading[];
  readonly sections: readonly Section[];
  /** Maps each accepted URL fragment to the id of its target. */
  readonly anchors: ReadonlyMap<string, string>;
  readonly issues: readonly ContentIssue[];
}

/** A Markdown or MDX text, parsed but not compiled. */
export interface MdxDocument {
  readonly file: string;
  /** The compiler's input: front matter blanked, heading ids marked, bare URLs delimited, line numbers unchanged. */
  readonly body: string;
  readonly tree: Root;
  readonly outline: Outline;
}

export interface LessonDocument extends MdxDocument {
  readonly locale: Locale;
  /** Its title is the first heading's if the file states none. */
  readonly frontMatter: FrontMatter & { readonly title: string };
  /** The estimated time: from the front matter, or else computed. */
  readonly minutes: number;
  /** The part of that time that is reading alone. */
  readonly readingMinutes: number;
  /** The line of the front matter's field `source`. */
  readonly sourceLine: number;
  /** The hash of each section, by id. A translation stores these to detect later changes. */
  readonly stamps: Readonly<Record<string, string>>;
}
