import type { Nodes, Root } from "mdast";
import { toString } from "mdast-util-to-string";
import type { Markup } from "@/lib/contract/mission";
import { placeholder } from "@/lib/contract/mission-variant";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as lessonMessages from "@/lib/i18n/messages/lesson";
import { errorAt, hasErrors, type ContentIssue } from "../issues/issue";
import { leadsToLeftOut, type KnownIds } from "../model/known-ids";
import { parametersOf, unknownParameters } from "../check/mission";
import { resolveLinks } from "../check/link";
import { applyStrictRules } from "../check/strictness";
import { checkText } from "../check/text";
import { checkFormulas } from "../check/formulas";
import { typesetFormulas } from "../formulas/typeset";
import { setQuotes } from "../compile/set-quotes";
import { joinChinese } from "../compile/join-chinese";
import { addBundle, toElementMarkup, toMarkup } from "../compile/markup";
import type { MissionFile } from "../schema/mission";
import { parseMdxText } from "../document/lesson-document";
import type { ImportedFiles } from "../bundle/run-code";
import type { ContentFiles } from "../files/files";
import { runMissionCode } from "./mission-code";

/** A mission's text in one language, cut at its headings. */
export interface MissionText {
  readonly story: Markup;
  /** By heading id, in the order written. */
  readonly sections: ReadonlyMap<string, { readonly title: string; readonly body: Markup }>;
}

export const debriefSection = "debrief";
export const preventionSection = "prevention";
export const realOutageSection = "real-outage";
export const causeSection = (cause: string): string => `cause-${cause}`;
export const isHintSection = (id: string): boolean => /^hint(-|$)/.test(id);

const parsedByFile = new Map<string, { source: string; parsed: ReturnType<typeof parseMdxText> }>();

/** Under `npm run dev`, every edit reads all missions again. */
function parseOnce(file: string, source: string): ReturnType<typeof parseMdxText> {
  if (parsedByFile.get(file)?.source !== source)
    parsedByFile.set(file, { source, parsed: parseMdxText(file, source, true) });
  return parsedByFile.get(file)!.parsed;
}

export async function readMissionText(
  files: ContentFiles,
  { file, source, locale }: { file: string; source: string; locale: Locale },
  mission: MissionFile,
  known: KnownIds,
): Promise<{ text?: MissionText; issues: readonly ContentIssue[] } & Partial<ImportedFiles>> {
  const parsed = parseOnce(file, source);
  if (!parsed.document) return { issues: parsed.issues };
  const code = await runMissionCode(files, parsed.document, mission.examOnly);
  const { document, inputs, published } = code;
  const syntaxIssues = [...parsed.issues, ...code.issues];
  if (hasErrors(code.issues)) return { issues: syntaxIssues, inputs };
  const issues = applyStrictRules(
    [...syntaxIssues, ...checkText(document, known, locale)],
    known.isStrict,
  );
  const links = resolveLinks(document, known);
  const tree: Root = structuredClone(document.tree);
  joinChinese()(tree);
  setQuotes()(tree);
  issues.push(...(await checkFormulas(file, document.body, tree)));
  const formulas = await typesetFormulas(tree);

  const { headings } = document.outline;
  const lineOf = (node: Nodes) => node.position?.start.line ?? 1;
  const unsupported =
    "a mission's text may have paragraphs, lists, links, emphasis, formulas, code, HTML and your own components, but no built-in components, tables, images, diagrams or quotations";

  function bodyBetween(after: number, before = Infinity, cause?: string): Markup {
    const nodes = tree.children.filter(
      (node) => node.type !== "heading" && lineOf(node) > after && lineOf(node) < before,
    );
    for (const node of nodes) {
      for (const message of unknownParameters(toString(node), parametersOf(mission, cause)))
        issues.push(errorAt("reference-unknown", file, lineOf(node), message));
    }
    const bundle = code.bundles.get(after);
    const markup = toMarkup(nodes, {
      keepsLink: (url) => !leadsToLeftOut(url, known) && !Object.hasOwn(links, url),
      // The browser fills in parameters, which it cannot do in a typeset formula.
      typeset: (node) => (node.value.search(placeholder) < 0 ? formulas.get(node) : undefined),
      other(node, children) {
        const element = toElementMarkup(node, children, bundle);
        if (element) return element;
        // A mission's text has no folds, so another tool's folded answer is left out.
        if (node.data?.isAnswer) return [];
        issues.push(errorAt("markup-literal", file, lineOf(node), unsupported));
        return [];
      },
    });
    return addBundle(markup, bundle);
  }

  const required = [debriefSection, ...mission.causes.map(({ id }) => causeSection(id))];
  if (mission.prevention) required.push(preventionSection);
  const allowed = mission.prevention ? [...required, realOutageSection] : required;

  const story = bodyBetween(0, headings[0]?.line);
  const sections = new Map(
    headings.map(({ id, text, line }, i) => {
      if (!isHintSection(id) && !allowed.includes(id)) {
        issues.push(
          errorAt(
            "heading-id",
            file,
            line,
            `unknown section id "${id}". Use one of: hint-1, hint-2, …, ${allowed.join(", ")}`,
          ),
        );
      }
      const cause = mission.causes.find((one) => causeSection(one.id) === id)?.id;
      return [id, { title: text, body: bodyBetween(line, headings[i + 1]?.line, cause) }];
    }),
  );

  const missing = [
    ...(story.length > 0 ? [] : ["the story, above the first heading"]),
    ...(headings.some(({ id }) => isHintSection(id)) ? [] : ["a hint: ## … {#hint-1}"]),
    ...required.filter((id) => !sections.has(id)).map((id) => `the section ## … {#${id}}`),
  ];
  for (const what of missing) issues.push(errorAt("heading-id", file, 1, `the text needs ${what}`));
  return { text: { story, sections }, issues, inputs, published };
}

/** A text in the language `original`, for readers of `locale`: with a notice, and marked with its language. */
export function asUntranslated(text: MissionText, original: Locale, locale: Locale): MissionText {
  const markLanguage = (markup: Markup): Markup =>
    markup.map((node) =>
      typeof node === "string" ? node : { ...node, lang: languageTag[original] },
    );
  const notice = lessonMessages[locale].untranslated;
  return {
    story: [
      { tag: "p", children: [{ tag: "em", children: [notice] }] },
      ...markLanguage(text.story),
    ],
    sections: new Map(
      [...text.sections].map(([id, { title, body }]) => [id, { title, body: markLanguage(body) }]),
    ),
  };
}
