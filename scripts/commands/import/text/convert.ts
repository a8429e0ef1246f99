/** Makes a lesson's text from a note. Only its front matter, the targets of links and its code change. */
import { readFileSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import { unescape } from "node:querystring";
import { stringify } from "yaml";
import { findAnchor } from "@/lib/content/check/link";
import { darkOnly, lightOnly, lineBreaksComment } from "@/lib/content/markdown/finish";
import type { Reference } from "@/lib/content/markdown/references";
import { isEmbeddedFile, largestAttachment } from "@/lib/content/mdx/attachments";
import { imageFile } from "@/lib/content/mdx/image";
import { topSection } from "@/lib/content/document/outline";
import type { Outline } from "@/lib/content/model/document";
import type { Unconverted } from "../findings";
import { findUsedFields } from "../mdx/format";
import { linkNote, type CodeContext } from "../mdx/link-note";
import type { Exports, Module } from "../mdx/linking";
import { lettersOf, noteExtension } from "../source/names";
import type { Repository } from "../source/repository";
import { kindOf } from "../source/settings";
import { lessonFile, type FileNames, type LessonFile } from "./attachments";
import type { Note } from "./note";
import { originalLines } from "./original-lines";
import { isRemote, remoteName, type Download } from "./remote-images";
import { isExternal, isWikilink, type Targets } from "./targets";

export interface LinkedLesson {
  readonly id: string;
  /** Is absent if links to the lesson should have no anchor. */
  readonly outline?: () => Outline | undefined;
  readonly anchors?: Note["anchors"];
}

export interface LinkContext {
  readonly repository: Repository;
  readonly targets: Targets;
  /** The lesson that a note has become, or the first one of a folder. */
  readonly lessonOf: (file: string) => LinkedLesson | undefined;
  readonly names: Pick<FileNames, "claim">;
  /** Without it, an MDX note loses its code. */
  readonly code?: CodeContext;
  /** Undefined if no import has tried to download the image. */
  readonly download: (url: string) => Download | undefined;
}

export interface Converted {
  readonly text: string;
  /** The images and attachments, by their names in the lesson's folder. */
  readonly files: ReadonlyMap<string, LessonFile>;
  readonly unconverted: readonly Unconverted[];
  /** The modules that it imports. */
  readonly needs: readonly Module[];
  /** The components that were left out of it, and may have hidden the text that stays. */
  readonly doubtfulTags: readonly string[];
  readonly exported: Exports;
}

export function convertNote(sourceNote: Note, context: LinkContext): Converted {
  const { note, needs, doubtfulTags, ...exported } =
    sourceNote.format === "mdx"
      ? linkNote(sourceNote, context, convertNote)
      : { note: sourceNote, needs: [], doubtfulTags: [] };
  const links = new Links(note, context);
  let body = "";
  let copied = 0;
  for (const reference of note.references) {
    const replacement = reference.start < copied ? undefined : links.rewrite(reference);
    if (replacement === undefined) continue;
    body += note.body.slice(copied, reference.start) + replacement;
    copied = reference.end;
  }
  body += note.body.slice(copied);

  const fields = {
    ...(note.format === "mdx" && findUsedFields(note, body)),
    ...(!note.hasTitleHeading && { title: note.title }),
    ...(note.description && { summary: note.description }),
    markdown: note.dialect,
  };
  const breaks = note.hasLineBreaks && note.format === "md" ? `${lineBreaksComment}\n` : "";
  const head = `---\n${stringify(fields, { lineWidth: 0 })}---\n${breaks}`;
  const text = (head + body).replaceAll("\n", note.lineEnding);
  const unconverted = [...note.unconverted, ...links.unconverted];
  return { text, files: links.files, unconverted, needs, doubtfulTags, exported };
}

class Links {
  readonly files = new Map<string, LessonFile>();
  readonly unconverted: Unconverted[] = [];
  readonly #note: Note;
  readonly #context: LinkContext;
  readonly #originalLine: (line: number) => number;

  constructor(note: Note, context: LinkContext) {
    this.#note = note;
    this.#context = context;
    this.#originalLine = originalLines(note.text, note.body);
  }

  /** The text to put in the reference's place. Undefined if it stays as it is. */
  rewrite(reference: Reference): string | undefined {
    const { kind, target } = reference;
    const { shown } = this.#note;
    if (kind === "definition" && !shown.image.has(target) && !shown.link.has(target))
      return undefined;
    if (darkOnly.test(target) && !shown.image.has(target)) return undefined;
    const name = target.replace(/#.*/, "");
    const isImage =
      kind === "embed"
        ? imageFile.test(name)
        : !isWikilink(reference) &&
          !isEmbeddedFile(target) &&
          (kind === "image" || shown.image.has(target));
    if (isExternal(reference))
      return isImage && isRemote(target) ? this.#copyRemoteImage(reference) : undefined;

    const found = this.#context.targets.find(this.#note, reference);
    if (!found) {
      // The pattern matches any extension other than a page's.
      const isFile = isImage || /\.(?!mdx?$|html?$)[a-z]\w{0,4}$/i.test(name);
      return this.#report(reference, isFile ? "file-missing" : "link-missing");
    }
    const isPage = noteExtension.test(found.file) || kindOf(found.file) === "folder";
    const url =
      isPage && !isImage
        ? this.#rewriteLink(reference, found.file)
        : this.#copyAttachment(reference, found.file, isImage);
    if (url === undefined) return undefined;
    if (found.isGuess) {
      this.#report(
        reference,
        "guessed",
        ` → ${path.relative(path.dirname(this.#note.file), found.file)}`,
      );
    }
    if (kind === "embed" && (isImage || isEmbeddedFile(name))) return embeddedImage(reference, url);
    if (isWikilink(reference)) return `[${labelOf(reference)}](${url})`;
    if (isPage) return url;
    // The light image keeps its marker, by which the dark one is recognized and left out.
    return url + ((isImage ? lightOnly : /#page=\d+$/).exec(target)?.[0] ?? "");
  }

  #copyAttachment(reference: Reference, file: string, isImage: boolean): string | undefined {
    if (kindOf(file) !== "file" || (isImage && !imageFile.test(file)) || noteExtension.test(file))
      return this.#report(reference, "file-missing");
    const refusal = this.#context.repository.refusalOf(file, imageFile.test(file));
    if (refusal) return this.#report(reference, refusal);
    const { site, file: page } = this.#note;
    // A setting that may hide the page too makes it a draft, which keeps its files private.
    const doubt = site.mayBeHiddenBy?.(file, {});
    if (site.excludedBy?.(file, {}) || (doubt && doubt !== site.mayBeHiddenBy?.(page, {})))
      return this.#report(reference, "file-private");
    if (statSync(file).size > largestAttachment) return this.#report(reference, "file-large");
    return this.#add(
      file,
      lessonFile(() => readFileSync(file)),
    );
  }

  #copyRemoteImage(reference: Reference): string | undefined {
    const image = this.#context.download(reference.target);
    if (image === undefined) return this.#report(reference, "image-remote");
    if (typeof image === "string") return this.#report(reference, "download", `  ${image}`);
    const name = this.#add(
      `${remoteName(reference.target)}.${image.type}`,
      lessonFile(() => image.bytes),
    );
    return name + (lightOnly.exec(reference.target)?.[0] ?? "");
  }

  #add(original: string, file: LessonFile): string {
    const name = this.#context.names.claim(original, file);
    this.files.set(name, file);
    return name;
  }

  #rewriteLink(reference: Reference, file: string): string | undefined {
    const lesson = this.#context.lessonOf(file);
    // A partial's headings become those of the lesson, where the check looks for them.
    if (!lesson && reference.target.startsWith("#")) return undefined;
    const notePath = realpathSync(this.#note.file);
    // An outer folder stands for its first lesson, which is of no use in that lesson itself.
    const leadsBack =
      file !== path.dirname(notePath) &&
      lesson?.id === this.#context.lessonOf(notePath)?.id &&
      kindOf(file) === "folder";
    if (!lesson || leadsBack) return this.#report(reference, "link-not-imported");
    if (reference.kind === "embed") this.#report(reference, "embed");
    const anchor = /#([^#]*)$/.exec(reference.target)?.[1] ?? "";
    const outline = anchor === "" ? undefined : lesson.outline?.();
    const id = outline && headingFor(outline, lesson.anchors?.get(anchor) ?? anchor);
    if (outline && id === undefined) this.#report(reference, "anchor");
    if (!reference.target.startsWith("#"))
      return `lesson:${lesson.id}${id === undefined || id === topSection ? "" : `#${id}`}`;
    const staysAsTyped = !outline || id === undefined || findAnchor(outline, anchor) === id;
    return staysAsTyped && !isWikilink(reference) ? undefined : `#${id ?? topSection}`;
  }

  #report({ line, target }: Reference, kind: Unconverted["kind"], more = ""): undefined {
    this.unconverted.push({
      file: this.#note.file,
      line: this.#originalLine(line),
      kind,
      detail: target + more,
    });
    return undefined;
  }
}

function headingFor(outline: Outline, anchor: string): string | undefined {
  const letters = lettersOf(unescape(anchor));
  const similar = outline.headings.find(({ id, text }) =>
    [id, text].map(lettersOf).includes(letters),
  );
  return findAnchor(outline, anchor) ?? similar?.id;
}

function labelOf({ label, target }: Reference): string {
  const name = target.replace(/#\^.*/, "").split("#").filter(Boolean).join(" > ") || target;
  return label?.replaceAll("|", "\\|") ?? name.replace(/[\\*_<$`|]/g, "\\$&");
}

/** In `![[a.png|text|300x200]]`, both the text and the size are optional. */
function embeddedImage({ label = "" }: Reference, url: string): string {
  const [size = "", width, height] = /(?:^|\|) *(\d+)(?:x(\d+))?$/.exec(label) ?? [];
  const alt = label.slice(0, label.length - size.length).replaceAll("|", "\\|");
  const attributes = width ? `{width=${width}${height ? ` height=${height}` : ""}}` : "";
  return `![${alt}](${url})${attributes}`;
}
