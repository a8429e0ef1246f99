import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import type { SearchDocument, SearchSource } from "@/lib/search/index-file";
import type { ContentFiles } from "../files/files";
import { remember, reuseSaved } from "../files/reuse";
import { labsOf, readyLessons } from "../course/course";
import { findTextFiles } from "../course/languages";
import { readMdxText } from "../document/lesson-document";
import type { Project } from "../read/project";
import type { Course, CourseLab, CourseLesson, GlossaryEntry } from "../model/types";
import { listChallengeDocuments } from "./challenges";
import { removeTermNote, buildGlossary } from "./explanations";
import { listMissionDocuments } from "./missions";
import { plainSections, sectionsOfLesson } from "./sections";
import { chineseIn, spellingsFor } from "./spellings";

/** A question is usually answered by a lesson's own sections, so other kinds of text rank lower. */
const weights = {
  section: 1,
  introduction: 0.8,
  recurring: 0.5,
  stage: 0.45,
  term: 0.5,
};

/** The texts to index in one language. Only public text is included: no hints, solutions, debriefs or tests. */
export async function buildSearchSource(
  files: ContentFiles,
  project: Project,
  course: Course,
  locale: Locale,
  glossary: readonly GlossaryEntry[] = buildGlossary(project, locale),
): Promise<SearchSource> {
  const other = project.languages.find((each) => each !== locale);
  const lessons = readyLessons(course);
  const stages = labsOf(lessons).map((lab) => labStages(files, lab, locale));
  const terms = new Map(project.glossary.terms.map(({ id, term }) => [id, term]));
  const documents: SearchDocument[] = [
    ...lessonSections(project, lessons, glossary, locale, other),
    ...(await Promise.all(stages)).flat(),
    ...listMissionDocuments(project, lessons, locale, other),
    ...(await listChallengeDocuments(files, course, locale)),
    ...glossary
      .filter(({ explainedIn }) => explainedIn)
      .map(({ id, term, definition }) => ({
        kind: "term" as const,
        path: `/${locale}/glossary#${id}`,
        title: term,
        within: "",
        otherTitle: other && terms.get(id)?.[other],
        text: definition,
        weight: weights.term,
      })),
  ];
  // Each pair maps a term's other name to its name in this language, so that either one finds it.
  const translations = [...terms.values()]
    .flatMap((term) =>
      [
        removeTermNote(term[other ?? locale]),
        ...(project.languages.includes("zh") ? aliasOf(term.zh) : []),
      ].map((from) => [from, removeTermNote(term[locale])] as const),
    )
    .filter(([from, to]) => from.toLowerCase() !== to.toLowerCase());
  const definitions = glossary.flatMap(({ id, explainedIn }) =>
    explainedIn
      ? namesOf(terms.get(id)!, project.languages).map((name) => [name, explainedIn.path] as const)
      : [],
  );
  const chinese = chineseIn(JSON.stringify([documents, translations]));
  const spellings = await remember(files, "spellings", chinese, () => spellingsFor(chinese));
  return { documents, translations, definitions, spellings };
}

/** A term's names in the course's languages, with and without a note in parentheses. */
function namesOf(term: Text, languages: readonly Locale[]): string[] {
  const names = languages.flatMap((locale) => [
    term[locale],
    removeTermNote(term[locale]),
    ...aliasOf(term[locale]),
  ]);
  return [...new Set(names)];
}

/** A second Chinese name in parentheses, as in 惊群（羊群效应）. */
function aliasOf(term: string): string[] {
  return /（(\p{Script=Han}+)）/u.exec(term)?.slice(1) ?? [];
}

function lessonSections(
  project: Project,
  lessons: readonly CourseLesson[],
  glossary: readonly GlossaryEntry[],
  locale: Locale,
  other: Locale | undefined,
): SearchDocument[] {
  const textOf = (lesson: string, language: Locale) =>
    project.lessons.get(lesson)?.documents[language];
  const titles = lessons.flatMap(({ id }) =>
    (textOf(id, locale)?.outline.headings ?? []).map(({ text }) => text),
  );
  // A heading that many lessons have, such as "Summary", mentions everything and explains nothing.
  const isRecurring = (title: string) => titles.filter((each) => each === title).length > 3;

  return lessons.flatMap((lesson) => {
    const lessonText = textOf(lesson.id, locale);
    const otherLanguageText = other && textOf(lesson.id, other);
    return (lessonText ? sectionsOfLesson(lessonText.tree) : []).map(
      ({ id, title, text, literals }): SearchDocument => {
        const path = `/${locale}/learn/${lesson.id}${id ? `#${id}` : ""}`;
        const keywords = [
          new Map(Object.entries(lessonText?.frontMatter.keywords ?? {})).get(id ?? "top") ?? "",
          ...glossary.flatMap(({ term, explainedIn }) => (explainedIn?.path === path ? term : [])),
        ].join(", ");
        const common = {
          kind: "lesson",
          path,
          keywords,
          literals: [...literals, ...keywords.split(/[,，]/)],
        } as const;

        return id === null
          ? {
              ...common,
              title: lesson.title,
              within: "",
              otherTitle: otherLanguageText?.frontMatter.title,
              text: `${lesson.summary.replaceAll("`", "")} ${text}`,
              weight: weights.introduction,
            }
          : {
              ...common,
              title,
              within: lesson.title,
              otherTitle: otherLanguageText?.outline.headings.find((each) => each.id === id)?.text,
              text,
              weight: isRecurring(title) ? weights.recurring : weights.section,
            };
      },
    );
  });
}

async function labStages(
  files: ContentFiles,
  lab: CourseLab,
  locale: Locale,
): Promise<SearchDocument[]> {
  const { sections } = await reuseSaved(files, `stages ${lab.id} ${locale}`, (files) =>
    readInstructions(files, lab.id, locale),
  );
  return lab.stages.map(({ id, name }) => {
    const section = sections.find(({ title }) => title.startsWith(`${name} ·`));
    return {
      kind: "stage",
      path: `/${locale}/labs/${lab.id}#stage-${id}`,
      title: section?.title ?? name,
      within: lab.title,
      text: section?.text ?? lab.summary,
      weight: weights.stage,
    };
  });
}

async function readInstructions(files: ContentFiles, lab: string, locale: Locale) {
  const [text] = await findTextFiles(files, `labs/${lab}/instructions`, locale);
  if (!text) return { sections: [], issues: [] };
  const { document, issues } = await readMdxText(files, text.file, text.source);
  return { sections: document ? plainSections(document.tree, 2) : [], issues };
}
