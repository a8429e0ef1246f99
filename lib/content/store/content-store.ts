import type { MissionListing } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import type { Proof } from "../assemble/proofread";
import type { ContentIssue } from "../issues/issue";
import type {
  Course,
  CourseGenerator,
  ExamQuestion,
  GlossaryEntry,
  LabTexts,
  Lesson,
  Loaded,
  MissionParts,
} from "../model/types";

/** The source of pages' content. built.ts implements it for production, and live.ts for development. */
export interface ContentStore {
  course(locale: Locale): Promise<Course>;
  lesson(id: string, locale: Locale): Promise<Loaded<Lesson> | null>;
  glossary(locale: Locale): Promise<readonly GlossaryEntry[]>;
  labTexts(lab: string, locale: Locale): Promise<Loaded<LabTexts> | null>;
  missions(): Promise<readonly MissionListing[]>;
  missionPart<P extends keyof MissionParts>(
    id: string,
    part: P,
  ): Promise<Loaded<MissionParts[P]> | null>;
  generators(): Promise<readonly CourseGenerator[]>;
  generatorScript(id: string): Promise<string | null>;
  examQuestions(): Promise<readonly ExamQuestion[]>;
  searchFolder(locale: Locale): Promise<string>;
  /** In development only: takes in the edits since the last call, and returns their revision. */
  refresh?(): number;
  /** In development only: the errors of the whole course, except those that need a compiled text. */
  errors?(): Promise<readonly ContentIssue[]>;
  /** In development only. */
  searchFile?(locale: Locale, name: string): Promise<unknown>;
  /** In development only. */
  proof?(lesson: string): Promise<Proof | null>;
}
