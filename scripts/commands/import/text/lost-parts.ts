/** Finds the styles, embeds and options that a lesson's text and components still name, but that don't work in a course. */
import { hidesContent, isCallout, meaningOf } from "@/lib/content/markdown/containers";
import type { Unconverted } from "../findings";
import { lineAt } from "../mdx/edits";
import type { Module } from "../mdx/linking";
import { findOwnCode } from "../mdx/own-code";
import { textOfFile } from "../source/settings";
import type { Note } from "./note";
import { withoutCodeBlocks } from "./template";

/** A note, or a file that it imports. */
interface Source {
  readonly file: string;
  readonly format: "md" | "mdx" | "script" | "css";
  /** The text of its copy, without the code that is only shown. */
  readonly text: string;
}

/**
 * @param text the lesson's text
 * @param modules all that it imports
 */
export function findLostParts(note: Note, text: string, modules: readonly Module[]): Unconverted[] {
  const imported = modules.flatMap(({ file }): Source[] => {
    const format = file && formatOf(file.path);
    return format ? [{ file: file.original, format, text: String(file.content.read()) }] : [];
  });
  const copies: Source[] = [{ file: note.file, format: note.format, text }, ...imported];
  // A style sheet may also be a string in a text or a script.
  const styles = copies.map((copy) => copy.text).join("\n");
  const packages = modules.flatMap((module) => module.package ?? []);
  return copies.flatMap((copy) => {
    const isText = copy.format === "md" || copy.format === "mdx";
    const source = isText ? { ...copy, text: withoutCodeBlocks(copy.text) } : copy;
    return [
      ...findLostStyles(source, styles),
      ...findMissingVariables(source, styles),
      ...findRemoteContent(copy, packages),
      ...(isText ? findCodeOptions(copy) : []),
    ];
  });
}

function formatOf(file: string): Source["format"] | undefined {
  if (/\.[cm]?[jt]sx?$/.test(file)) return "script";
  return (["md", "mdx", "css"] as const).find((format) => file.endsWith(`.${format}`));
}

/** @param written a text at the finding's place in the original file */
function findingAt(
  file: string,
  written: string,
  kind: Unconverted["kind"],
  detail = written,
): Unconverted {
  const original = textOfFile(file);
  return { file, line: lineAt(original, Math.max(original.indexOf(written), 0)), kind, detail };
}

const classAttribute = /(?<=\s)class(?:Name)?=(?:\{\s*(?:\w+\(\s*)?)?["'`]([^"'`$]*)/g;
/** The reader of Markdown takes an image's size from its style, and ignores other styles. */
const styleAttribute = /(?<=<(?!img|iframe|video)[a-z]\w*\s(?:[^<>]*\s)?)style=["'{][^<>]{0,40}/;

/** One finding for a file's classes that nothing defines, or for the styles in its Markdown. */
function findLostStyles({ file, format, text }: Source, styles: string): Unconverted[] {
  const hasEffect = (name: string) => {
    const meaning = meaningOf([name]);
    if (format === "md") return hidesContent(meaning) || isCallout(meaning);
    return name.startsWith("language-") || styles.replaceAll("\\", "").includes(`.${name}`);
  };
  const lost = [...text.matchAll(classAttribute)]
    .map(([, written = ""]) => ({
      written,
      names: written.split(/\s+/).filter((name) => name && !hasEffect(name)),
    }))
    .filter(({ names }) => names.length > 0);
  const names = [...new Set(lost.flatMap((each) => each.names))];
  const detail = names.slice(0, 5).join(" ") + (names.length > 5 ? " …" : "");
  if (lost[0]) return [findingAt(file, lost[0].written, "style", detail)];
  const style = format === "md" ? styleAttribute.exec(text)?.[0] : undefined;
  return style ? [findingAt(file, style, "style")] : [];
}

/** The CSS variables that the platform defines on every page. */
const designToken = /^--(?:accent|line|(?:ink|surface|space)-\d+)$/;

/** The CSS variables without a fallback that none of the page's files defines. */
function findMissingVariables({ file, format, text }: Source, styles: string): Unconverted[] {
  if (format === "md") return [];
  const defined = new Set<string>(styles.match(/--[\w-]+(?=["']?\s*[:,])/g));
  const used = new Set(text.match(/(?<=var\(\s*)--[\w-]+(?=\s*\))/g));
  return [...used]
    .filter((name) => !defined.has(name) && !designToken.test(name))
    .map((name) => findingAt(file, name, "style-variable"));
}

const remoteContent =
  /<(?:iframe|embed|object)\b|<(?:video|audio|source|img|script)\s[^<>]*src=\{?["'`](?:https?:)?\/\/|\bfetch\(|\bnew (?:WebSocket|EventSource)\(/;
const playerPackage =
  /youtube|vimeo|bilibili|player|embed|tweet|sandpack|stackblitz|codepen|giscus|disqus/;

/** The check reports the embeds in a text's prose, but cannot see those in its components. */
function findRemoteContent(
  { file, format, text }: Source,
  packages: readonly string[],
): Unconverted[] {
  if (format === "md" || format === "css") return [];
  const definitions =
    format === "mdx" ? findOwnCode(text).filter((node) => node.type === "mdxjsEsm") : [];
  const code = format === "script" ? text : definitions.map(({ value }) => value).join("\n");
  const players = packages
    .map((name) => name.replace(/(?<!^)@.*/, ""))
    .filter((name) => playerPackage.test(name) && code.includes(name));
  const written = players[0] ?? remoteContent.exec(code)?.[0];
  return written
    ? [findingAt(file, written, "remote-content", written.replace(/\s[^]*/, " …"))]
    : [];
}

/** Live editors, code from a URL, and Expressive Code's markers of words and changes. */
const codeOption =
  /(?<=^[ \t>]*(?:```|~~~)\w.* )(?:(?:live|reference|npm2yarn|twoslash)(?!\S)|(?:ins|del|mark|collapse|lang)=|(?<=^\W*\w+ )["/])\S*/gm;

function findCodeOptions({ file, text }: Source): Unconverted[] {
  return [...new Set(text.match(codeOption))].map((option) =>
    findingAt(file, ` ${option}`, "code-option", option),
  );
}
