import type { Locale } from "@/lib/i18n/locales";
import type { Glossary } from "../schema/glossary";
import type { Project } from "../read/project";
import type { GlossaryEntry } from "../model/types";
import { sectionsOfLesson, type PlainSection } from "./sections";

type Term = Glossary["terms"][number];

/** The glossary in one language, with the section that explains each term. */
export function buildGlossary(project: Project, locale: Locale): GlossaryEntry[] {
  const lessons = [...project.lessons].flatMap(([id, { documents }]) => {
    const document = documents[locale];
    return document
      ? [{ id, title: document.frontMatter.title, sections: sectionsOfLesson(document.tree) }]
      : [];
  });
  return project.glossary.terms.map((entry) => {
    const [lessonId, heading] = entry.explainedIn?.split("#") ?? [];
    const marksTerm = ({ terms }: PlainSection) => terms.includes(entry.id);
    const lesson =
      lessons.find(({ id }) => id === lessonId) ??
      findLessonWithMostMentions(
        lessons.filter(({ sections }) => sections.some(marksTerm)),
        entry.term[locale],
      );
    const section =
      lesson?.sections.find(({ id }) => lesson.id === lessonId && id === heading) ??
      lesson?.sections.find(marksTerm);
    return {
      id: entry.id,
      term: entry.term[locale],
      definition: entry.definition[locale],
      ...(lesson && {
        explainedIn: {
          title: lesson.title,
          path: `/${locale}/learn/${lesson.id}${section?.id ? `#${section.id}` : ""}`,
        },
      }),
    };
  });
}

/** A term without its note in parentheses: "tombstone" for "tombstone (etcd)". */
export function removeTermNote(term: Term["term"][Locale]): string {
  return term.replace(/\s*[(（].*/, "");
}

function findLessonWithMostMentions<Lesson extends { sections: readonly PlainSection[] }>(
  lessons: readonly Lesson[],
  term: string,
): Lesson | undefined {
  const word = removeTermNote(term).toLowerCase();
  const mentions = ({ sections }: Lesson) =>
    sections.reduce((sum, { text }) => sum + text.toLowerCase().split(word).length - 1, 0);
  const counts = lessons.map(mentions);
  return lessons[counts.indexOf(Math.max(...counts))];
}
