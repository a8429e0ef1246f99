import type { Locale } from "@/lib/i18n/locales";
import { resolveLinks } from "../check/link";
import { applyStrictRules } from "../check/strictness";
import { checkText } from "../check/text";
import { checkTypesetting } from "../check/typesetting";
import { compileMdx } from "../compile/compile";
import { checkUtf8, normalizeSpaces } from "../files/decode";
import { isMarkedAsDraft } from "../files/draft-mark";
import type { ContentFiles } from "../files/files";
import { footnoteLabels } from "../compile/footnotes";
import { errorAt, hasErrors, type ContentIssue } from "../issues/issue";
import type { KnownIds } from "../model/known-ids";
import { readImages } from "../mdx/image";
import { writeMarkdown } from "../compile/to-markdown";
import { renumberStages } from "./former-numbers";
import { findMainFile, readBuiltLab } from "../course/labs";
import { readTextFiles } from "../course/languages";
import { parseMdxText, readMdxText } from "../document/lesson-document";
import { toSyntaxIssue } from "../mdx/syntax";
import type { CompiledMdx, HintHeading, LabTexts, Loaded } from "../model/types";
import { findDefinitions } from "../mdx/javascript";
import type { PublicFile } from "../model/assets";

type LoadedLabTexts = Loaded<LabTexts> & {
  readonly images: readonly PublicFile[];
  /** The files that were read. */
  readonly files: { readonly instructions: string; readonly hints: string };
};

/** Reads and compiles a lab's instructions, and its hints, which have one ## heading each. */
export async function readLabTexts(
  files: ContentFiles,
  lab: string,
  locale: Locale,
  known: KnownIds,
): Promise<LoadedLabTexts | null> {
  if (!known.labs.has(lab)) return null;
  const issues: ContentIssue[] = [];
  const publicFiles: PublicFile[] = [];

  const compileText = async (
    { file, language }: { file: string; language: Locale },
    body: string,
  ): Promise<{ text: CompiledMdx; markdown: string } | null> => {
    const parsed = await readMdxText(files, file, body);
    issues.push(...applyStrictRules(parsed.issues, known.isStrict));
    if (!parsed.document) return null;

    const { images, issues: imageIssues } = await readImages(files, file, parsed.document.tree);
    const found = [...imageIssues, ...checkText(parsed.document, known, language)];
    publicFiles.push(...Object.values(images), ...parsed.published);
    issues.push(...applyStrictRules(found, known.isStrict));
    issues.push(...(await checkTypesetting(parsed.document)));
    if (hasErrors(issues)) return null;

    try {
      const compiled = await compileMdx(
        parsed.document.body,
        footnoteLabels[locale],
        images,
        parsed.document.tree,
        { links: resolveLinks(parsed.document, known) },
        files,
      );
      const text = language === locale ? compiled : { ...compiled, original: language };
      return { text, markdown: writeMarkdown(parsed.document.tree) };
    } catch (error) {
      issues.push(toSyntaxIssue(file, parsed.document.body, error));
      return null;
    }
  };

  const mainFile = await findMainFile(files, lab);
  const manifest = await readBuiltLab(files, lab);

  const read = async (kind: "instructions" | "hints") => {
    const folder = `labs/${lab}/${kind}`;
    const { written, issues: fileIssues } = await readTextFiles(files, folder, (file) =>
      errorAt("file-missing", mainFile, 1, `the lab needs a README.md, or ${file}`),
    );
    const isLeftOut = kind === "hints" && written.length === 0;
    if (!isLeftOut) issues.push(...fileIssues);
    const found = written.find((each) => each.locale === locale) ?? written[0];
    if (!found) return { file: `${folder}/${locale}.mdx`, language: locale, text: "" };

    const garbled = checkUtf8(found.file, await files.readBytes(found.file));
    if (garbled) {
      issues.push(garbled);
      return { file: found.file, language: found.locale, text: "" };
    }

    // Without the fence, the mark may be a part of the task.
    if (/^\s*(?:---|\+\+\+)/.test(found.source) && isMarkedAsDraft(found.source)) {
      const message =
        "only a lesson can be a draft. Remove this front matter. To keep the lab unpublished, list it in course.yaml under a lesson that has draft: true";
      issues.push(errorAt("field-invalid", found.file, 1, message));
      return { file: found.file, language: found.locale, text: "" };
    }

    if (found.source.trim() === "")
      issues.push(errorAt("file-missing", found.file, 1, "the file is empty, or has only a title"));
    const source = normalizeSpaces(found.source);
    const text = manifest ? renumberStages(source, manifest) : source;
    return { file: found.file, language: found.locale, text };
  };

  const instructions = await read("instructions");
  const task = await compileText(instructions, instructions.text);

  const hints = await read("hints");
  const definitionLines = findDefinitionLines(hints.file, hints.text);
  const prose = hints.text.split("\n").filter((_line, index) => !definitionLines.has(index));
  if (/^\s*(?!## )\S/.test(prose.join("\n").replace(/<!--[^]*?-->/g, ""))) {
    issues.push(
      errorAt(
        "heading-level",
        hints.file,
        1,
        "each hint must start with a ## heading. Text above the first one is not shown",
      ),
    );
  }

  const compiledHints: LabTexts["hints"][number][] = [];
  const sections: string[] = [];
  for (const { body, ...heading } of splitHints(hints.text, definitionLines)) {
    const hint = await compileText(hints, body);
    if (!hint) continue;
    compiledHints.push({ ...hint.text, ...heading });
    sections.push(`## ${heading.title}\n\n${hint.markdown}`);
  }

  const markdown = { instructions: task?.markdown ?? "", hints: sections.join("\n") };
  const common = {
    issues,
    images: publicFiles,
    files: { instructions: instructions.file, hints: hints.file },
  };

  return hasErrors(issues)
    ? { ok: false, ...common }
    : {
        ok: true,
        value: { instructions: task?.text ?? null, hints: compiledHints, markdown },
        ...common,
      };
}

/** The indexes of the lines that have imports and exports. */
function findDefinitionLines(file: string, text: string): Set<number> {
  const indexes = new Set<number>();
  const tree = /^(?:import|export)\s/m.test(text) && parseMdxText(file, text).document?.tree;
  for (const { position } of tree ? findDefinitions(tree) : [])
    for (let line = position!.start.line; line <= position!.end.line; line++) indexes.add(line - 1);
  return indexes;
}

/**
 * Cuts a text at its ## headings outside code and comments. Each part keeps its line numbers.
 * @param shared the indexes of the lines that every part gets
 */
export function splitHints(
  text: string,
  shared: ReadonlySet<number> = new Set(),
): (HintHeading & { body: string })[] {
  const lines = text.split("\n");
  let fenced = false;
  let isComment = false;
  const starts = lines.flatMap((line, index) => {
    if (isComment || (!fenced && /^\s*<!--/.test(line))) {
      isComment = !line.includes("-->");
      return [];
    }
    if (/^\s*(```|~~~)/.test(line)) fenced = !fenced;
    return !fenced && line.startsWith("## ") ? [index] : [];
  });
  return starts.map((start, index) => ({
    title: (lines[start] ?? "")
      .slice(3)
      .replace(/\s*\{#[^}]*\}\s*$/, "")
      .trim(),
    ...(/\{#added\}\s*$/.test(lines[start] ?? "") && { isAdded: true }),
    body: lines
      .map((line, at) =>
        shared.has(at) || (at > start && at < (starts[index + 1] ?? lines.length)) ? line : "",
      )
      .join("\n")
      .trimEnd(),
  }));
}
