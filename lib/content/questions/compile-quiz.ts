/** Compiles the Markdown in a quiz's prompts, options and explanations, and finds their images. */
import path from "node:path/posix";
import type { EmbeddedImages } from "@/lib/contract/rich-text";
import { digestText } from "@/lib/contract/text-digest";
import { locales } from "@/lib/i18n/locales";
import { distinctIssues, errorAt, warningAt, type ContentIssue } from "../issues/issue";
import type { KnownIds } from "../model/known-ids";
import type { ContentFiles } from "../files/files";
import { findFormula } from "../check/not-typeset";
import type { PublicFile } from "../model/assets";
import type { Quiz } from "../schema/quiz";
import type { ParsedQuestionText } from "../schema/text";

export interface CompiledQuiz {
  readonly quiz: Quiz;
  /** The images of the questions that are not for exams only. */
  readonly publicImages: readonly PublicFile[];
  /** The images of each question, by its id. */
  readonly examImages: ReadonlyMap<string, EmbeddedImages>;
  /** The files that the texts mean to show. */
  readonly namedFiles: readonly string[];
  readonly issues: readonly ContentIssue[];
}

interface QuizFile {
  readonly file: string;
  readonly yaml: string;
  readonly lineOf: (path: readonly PropertyKey[]) => number;
}

/** In bytes. A whole class fetches its papers, with their images, at the same moment. */
const largestImage = 2_000_000;

/** Matches a line that is blank, or belongs to a code block, a list or a table. */
const blockLine = /\n[ \t]*(?:\n|```|~~~|[-+*] |\d+[.)] |\|? ?:?-+:? ?\|)/;

/**
 * Whether a text has more than `code` and *emphasis*. Other texts stay strings, because plain
 * questions mean `<b>`, `__init__`, `&amp;` and backslashes literally.
 */
function isMarkdown(source: string): boolean {
  const prose = source.replace(/`[^`]*`/g, "");
  return blockLine.test(source) || /\*\*|\]\(/.test(prose) || findFormula(source) !== undefined;
}

export async function compileQuiz(
  files: ContentFiles,
  parsed: Quiz,
  { file, yaml, lineOf }: QuizFile,
  known: KnownIds,
): Promise<CompiledQuiz> {
  const issues: ContentIssue[] = [];
  const namedFiles: string[] = [];
  const lines = yaml.split("\n");

  /** Adds the text's images to `shown`. */
  async function compileText(
    written: ParsedQuestionText,
    field: readonly PropertyKey[],
    shown: PublicFile[],
  ): Promise<ParsedQuestionText> {
    let text = written;
    for (const locale of locales) {
      const source = written.source[locale];
      const hasFence = source.includes("```");
      if (!hasFence && !isMarkdown(source)) continue;

      const language = written.only ?? locale;
      const line = lineOf([...field, language]);
      // YAML's `|` keeps a text's line breaks, and `>` folds them.
      const blockStyle = /: +([|>])[-+\d]*\s*(?:#.*)?$/.exec(lines[line - 1] ?? "")?.[1];
      if (hasFence && (blockStyle === ">" || /```.+```/.test(source))) {
        const message =
          "this code block has lost its line breaks. Write | after the field's colon, and put each ``` on its own line";
        issues.push(warningAt("markup-literal", file, line, message));
        continue;
      }

      // Most commands that read a course never need the compiler.
      const { compileQuestionText } = await import("./compile-text");
      // The reader tells a text's format from the name of its file.
      const asFile = { file: `${file}.md`, locale: language, source };
      const { value, ...found } = await compileQuestionText(files, asFile, known);

      for (const issue of found.issues)
        issues.push({ ...issue, file, line: blockStyle === "|" ? line + issue.line : line });
      namedFiles.push(...found.named);
      shown.push(...Object.values(found.images));
      if (!value) continue;

      const addresses = Object.values(found.images).map(({ address }) => address);
      text = {
        ...text,
        [locale]: value.summary,
        rich: { ...text.rich, [locale]: value.rich },
        digests: { ...text.digests, [locale]: digestText(written[locale], addresses) },
      };
    }
    return text;
  }

  async function embedImages(
    shown: readonly PublicFile[],
    field: readonly PropertyKey[],
  ): Promise<EmbeddedImages> {
    const embedded: Record<string, string> = {};
    for (const image of shown) {
      const bytes = (await files.readBytes(image.file)) ?? new Uint8Array();
      if (bytes.length > largestImage) {
        const message = `${image.file} is larger than ${largestImage / 1e6} MB, which is the limit in a question. Scale it down, or save it as WebP`;
        issues.push(errorAt("image-file", file, lineOf(field), message));
      } else embedded[image.address] = toDataUrl(image.address, bytes);
    }
    return embedded;
  }

  const quiz = structuredClone(parsed);
  const publicImages: PublicFile[] = [];
  const examImages = new Map<string, EmbeddedImages>();
  for (const [q, question] of quiz.questions.entries()) {
    const field = ["questions", q];
    const shown: PublicFile[] = [];
    question.prompt = await compileText(question.prompt, [...field, "prompt"], shown);
    const { explanation } = question;
    if (explanation)
      question.explanation = await compileText(explanation, [...field, "explanation"], shown);
    for (const [o, option] of question.options.entries()) {
      for (const name of ["text", "explanation"] as const) {
        const written = option[name];
        if (written)
          option[name] = await compileText(written, [...field, "options", o, name], shown);
      }
    }
    if (!question.examOnly) publicImages.push(...shown);
    examImages.set(question.id, await embedImages(shown, field));
  }
  return { quiz, publicImages, examImages, namedFiles, issues: distinctIssues(issues) };
}

const imageTypes: Readonly<Record<string, string>> = { svg: "svg+xml", jpg: "jpeg", ico: "x-icon" };

function toDataUrl(address: string, bytes: Uint8Array): string {
  const format = path.extname(address).slice(1);
  return `data:image/${imageTypes[format] ?? format};base64,${Buffer.from(bytes).toString("base64")}`;
}
