import type { Locale } from "@/lib/i18n/locales";
import type { ContentIssue } from "../issues/issue";
import type { TextAttachments, TextImages, PublicFile, TextLinks } from "./assets";
import type { LessonDocument } from "./document";
import type { Quiz } from "../schema/quiz";
import type { ExamQuestion, TranslationState } from "./types";

/** A lesson's folder, read and checked: texts in each language, and the quiz. Parts with errors are absent. */
export interface LessonFolder {
  readonly isDraft: boolean;
  /** A language without a translation has the document of the other language. */
  readonly documents: Partial<Record<Locale, LessonDocument>>;
  /** The course's languages that have a file, with or without errors. */
  readonly written: readonly Locale[];
  /** The images that each text shows. */
  readonly images: Partial<Record<Locale, TextImages>>;
  /** The links of each text that lead elsewhere than their URL says, or nowhere. */
  readonly links: Partial<Record<Locale, TextLinks>>;
  readonly attachments: Partial<Record<Locale, TextAttachments>>;
  /** The scripts, style sheets and assets of the texts' bundles. */
  readonly bundled: readonly PublicFile[];
  /** The files that the texts show, attach or import, including those that a mistake keeps from being published. */
  readonly namedFiles: readonly string[];
  readonly translations: Partial<Record<Locale, TranslationState>>;
  /** It lacks the questions for exams only. */
  readonly quiz?: Quiz | undefined;
  readonly quizImages: readonly PublicFile[];
  readonly examQuestions: readonly ExamQuestion[];
  readonly issues: readonly ContentIssue[];
}
