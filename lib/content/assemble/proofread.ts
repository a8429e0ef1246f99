import type { Root } from "mdast";
import { lineOf } from "../mdx/elements";
import type { Languages, Locale } from "@/lib/i18n/locales";
import { compileMdx } from "../compile/compile";
import type { ContentFiles } from "../files/files";
import { footnoteLabels } from "../compile/footnotes";
import { readAttachments } from "../mdx/attachments";
import { readImages } from "../mdx/image";
import { findFurtherIssues } from "./further-issues";
import { cannotBeShown, distinctIssues, type ContentIssue } from "../issues/issue";
import { readLabTexts } from "../read/lab-texts";
import { findTextFiles } from "../course/languages";
import { readCourseDialect } from "../course/dialect";
import { readWholeLesson } from "../document/lesson-document";
import type { Project } from "../read/project";
import { publishImages } from "../mdx/publish-images";
import { localeOfText } from "../files/text-file";
import type { KnownIds } from "../model/known-ids";
import { resolveLinks } from "../check/link";
import type { CompiledMdx } from "../model/types";

/** A stretch of text with the findings on it. One that cannot be rendered comes as its source. */
export interface Passage {
  readonly line: number;
  readonly text: CompiledMdx | string;
  readonly issues: readonly ContentIssue[];
}

/** A lesson and its labs' texts, laid out for proofreading. */
export interface Proof {
  /** Findings that belong to no paragraph, such as those on the quiz. */
  readonly issues: readonly ContentIssue[];
  readonly labs: readonly string[];
  readonly languages: Languages;
  readonly texts: readonly {
    readonly folder: string;
    /** Cut at the ## headings, so that the languages line up. */
    readonly sections: Readonly<Record<Locale, readonly (readonly Passage[])[]>>;
  }[];
}

export async function proofread(
  files: ContentFiles,
  project: Project,
  lesson: string,
): Promise<Proof | null> {
  const entry = project.manifest.modules
    .flatMap((module) => module.lessons)
    .find(({ id }) => id === lesson);
  if (!entry || entry.planned) return null;
  const { labs } = entry;
  const { languages } = project;
  const lessonIssues = [
    ...(project.lessons.get(lesson)?.issues ?? []),
    ...findFurtherIssues(project, lesson),
  ];
  for (const lab of labs) {
    for (const locale of languages)
      lessonIssues.push(...((await readLabTexts(files, lab, locale, project.known))?.issues ?? []));
  }
  const issues = distinctIssues(lessonIssues);
  const folders = [
    `content/${entry.path}`,
    ...labs.flatMap((lab) => [`labs/${lab}/instructions`, `labs/${lab}/hints`]),
  ];
  const texts = folders.map(async (folder) => {
    const read = (locale: Locale) =>
      languages.includes(locale) ? sectionsOf(files, folder, locale, project.known, issues) : [];
    return { folder, sections: { en: await read("en"), zh: await read("zh") } };
  });
  const allTexts = await Promise.all(texts);
  const passages = allTexts.flatMap(({ sections }) => Object.values(sections).flat(2));
  const issuesInPassages = new Set(passages.flatMap((passage) => passage.issues));
  return {
    labs,
    languages,
    issues: issues.filter((issue) => !localeOfText(issue.file) && !issuesInPassages.has(issue)),
    texts: allTexts.filter(({ sections }) =>
      languages.some((locale) => sections[locale].length > 0),
    ),
  };
}

async function sectionsOf(
  files: ContentFiles,
  folder: string,
  locale: Locale,
  known: KnownIds,
  allIssues: readonly ContentIssue[],
): Promise<Passage[][]> {
  const [written] = await findTextFiles(files, folder, locale);
  if (!written) return [];
  const { file, source } = written;
  const issuesBetween = (from: number, to: number) =>
    allIssues.filter((issue) => issue.file === file && issue.line >= from && issue.line < to);
  const isLesson = folder.startsWith("content/");
  const dialect = isLesson ? await readCourseDialect(files) : undefined;
  const { document, published } = await readWholeLesson(files, file, source, dialect);
  if (!document) return [[{ line: 1, text: source, issues: issuesBetween(1, Infinity) }]];
  const { images } = await readImages(files, file, document.tree);
  const links = resolveLinks(document, known);
  const attachments = isLesson ? (await readAttachments(files, document, links)).attachments : {};
  await publishImages(files, [
    ...published,
    ...Object.values(images),
    ...Object.values(attachments),
  ]);

  const sliceLines = (text: string, from: number, to: number) =>
    text
      .split("\n")
      .slice(from - 1, to - 1)
      .join("\n");
  const blocks = document.tree.children.map((node, index, nodes) => ({
    from: node.position?.start.line ?? 1,
    to: nodes[index + 1]?.position?.start.line ?? Infinity,
    heading: node.type === "heading" && node.depth === 2,
  }));
  const hasIssues = blocks.map(({ from, to }) => issuesBetween(from, to).length > 0);
  // A block with issues is a passage of its own. The other blocks are joined, up to the next ## heading.
  const passageStarts = blocks.filter(
    ({ heading }, index) => index === 0 || heading || hasIssues[index] || hasIssues[index - 1],
  );

  const bodyLine = blocks[0]?.from ?? Infinity;
  const frontMatter = {
    line: 0,
    text: sliceLines(source, 1, bodyLine).trim(),
    issues: issuesBetween(1, bodyLine),
  };

  const sections: Passage[][] = [[frontMatter]];
  for (const [index, { from, heading }] of passageStarts.entries()) {
    const to = passageStarts[index + 1]?.from ?? Infinity;
    // The blocks of an included text all have the line of its tag.
    if (from === to) continue;
    const issues = issuesBetween(from, to);
    const raw = sliceLines(source, from, to).trimEnd();
    const tree = passageOf(document.tree, from, to);
    const text = issues.some(cannotBeShown)
      ? raw
      : await compileMdx(JSON.stringify(tree), footnoteLabels[locale], images, tree, {
          links,
          attachments,
        }).catch(() => raw);
    if (heading || sections.length === 1) sections.push([]);
    sections.at(-1)?.push({ line: from, text, issues });
  }

  return sections;
}

/** The blocks that begin on these lines, with all footnotes. */
function passageOf({ children, data }: Root, from: number, to: number): Root {
  const isShown = (node: Root["children"][number]) =>
    node.type === "footnoteDefinition" || (lineOf(node) >= from && lineOf(node) < to);
  return {
    type: "root",
    children: children.filter(isShown),
    data: { dialect: data?.dialect, bundle: data?.bundle },
  };
}
