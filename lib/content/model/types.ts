import type { ReferencePolicy } from "@/lib/config/references";
import type { GeneratorListing } from "@/lib/contract/generated-question";
import type { QuizDraft } from "@/lib/contract/generator";
import type { AnswerKey } from "@/lib/contract/marking";
import type { Markup, MissionListing } from "@/lib/contract/mission";
import type { Expected } from "@/lib/contract/prediction";
import type { EmbeddedImages, RichText } from "@/lib/contract/rich-text";
import type { StageReference } from "@/lib/contract/split-stages";
import type { Text } from "@/lib/contract/text";
import type { StepReference, Track } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import type { ContentIssue } from "../issues/issue";
import type { EndingEntry, StepEntry } from "../schema/track";
import type { TextBundle } from "@/lib/contract/text-bundle";

/** The course in one language. It is plain data, so a page may pass it to a client component. */
export interface Course {
  /** Absent if the course has no name of its own. */
  readonly name?: string;
  readonly logo?: CourseImage;
  /** The image of link previews. */
  readonly preview?: CourseImage;
  /** The opening words of a course on another subject. */
  readonly home?: { readonly title: string; readonly lead: string };
  readonly references?: ReferencePolicy;
  /** The URL template of "Report a problem". */
  readonly report?: string;
  readonly modules: readonly CourseModule[];
  readonly tracks: readonly Track[];
  /** The part of the default path that course.yaml lists. `defaultPath` derives the rest. */
  readonly path?: Readonly<Record<"start" | "order", readonly StepReference[]>>;
}

export interface CourseImage {
  /** The URL path. */
  readonly address: string;
  readonly width: number;
  readonly height: number;
}

export interface CourseModule {
  readonly id: string;
  /** Position in the course, from 1. */
  readonly number: number;
  readonly title: string;
  readonly summary: string;
  readonly lessons: readonly CourseLesson[];
}

export interface CourseLesson {
  /** Stable: progress is kept under it, and it is the last part of the lesson's address. */
  readonly id: string;
  readonly title: string;
  /** Set if the lesson is not translated yet: the language tag of its title and summary. */
  readonly lang?: string;
  /** A short title for narrow places, such as the course map. */
  readonly short?: string;
  /** A planned lesson has a title and nothing else: it is shown on the map, and no page leads to it. */
  readonly status: "ready" | "planned";
  /** Only a preview has drafts. Their titles say so too. */
  readonly isDraft?: true;
  readonly summary: string;
  /** The time to read it and do its exercises. It is 0 for a planned lesson. */
  readonly minutes: number;
  /** The number of questions that its quiz asks a new reader. */
  readonly questions: number;
  readonly dailyReviewQuestions?: readonly DailyReviewQuestion[];
  /** Only some readers need it, so it is nobody's next step and no gap in their progress. */
  readonly optional?: boolean;
  /** It teaches basics that many readers know, so its page offers to skip it. */
  readonly skippable?: boolean;
  /** Ids of the lessons that a reader should know first. */
  readonly assumes: readonly string[];
  readonly labs: readonly CourseLab[];
  /** The list leaves out try-its. */
  readonly missions: readonly CourseMission[];
}

export interface CourseMission extends Pick<MissionListing, "id" | "minutes" | "difficulty"> {
  readonly title: string;
  readonly summary: string;
  /** The student has to fix the source of one of the cluster's parts. */
  readonly needsCode?: boolean;
}

export interface CourseGenerator extends Omit<GeneratorListing, "script"> {
  readonly title?: Text | undefined;
  /** The ids of the course's own labs whose reference solution its script contains. */
  readonly ownReferences: readonly string[];
  readonly proposed?: false;
  readonly examOnly?: boolean;
}

/** A quiz's question as an exam asks it. It has the answer, so it stays on the server. */
export interface ExamQuestion {
  /** `<lesson>/<question>`, which cannot be a generator's id. */
  readonly id: string;
  readonly lesson: string;
  readonly examOnly?: boolean;
  readonly images: EmbeddedImages;
  readonly draft: QuizDraft;
}

export interface CourseLab {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly minutes: number;
  /** If the lab has a milestone, these are the minutes before and after it. */
  readonly split?: { readonly first: number; readonly rest: number };
  /** If the lab has a milestone, these are the ids of the stages up to it. */
  readonly basics?: readonly string[];
  /** Its optional last stage, which gives a score. */
  readonly openProblem?: { readonly id: string; readonly title: string };
  /** Its exercise "Break it", with the stages that each bug needs. */
  readonly breakIt?: {
    readonly title: string;
    readonly stagesByBug: readonly (readonly string[])[];
  };
  readonly points: number;
  /** Its first stage is at the top of its lesson, if it is the lesson's first lab. */
  readonly hasOpening?: boolean;
  /** In their order. `name` is how texts call it: "Stage 2". */
  readonly stages: readonly (StageReference & {
    readonly name: string;
    readonly minutes: number;
  })[];
  /** The ids of its stages before they were split. Only `/api/labs` needs them, for scripts. */
  readonly formerOrder?: readonly string[];
  /** It is practice in depth, so the default path doesn't wait for it. */
  readonly isPractice?: true;
  /** Ids of its own lesson, and of the lessons of the labs that it builds on. */
  readonly assumes: readonly string[];
}

/** A heading of a lesson. An id that the author wrote is the same in every language. */
export interface Heading {
  readonly id: string;
  /** As the page shows it, from 2 to 6. */
  readonly level: number;
  readonly text: string;
}

export interface LessonSource {
  readonly title: string;
  /** A source with an author is credited under the lesson's title. */
  readonly author?: string;
  readonly url?: string;
  readonly note?: string;
}

export interface QuizOption {
  readonly id: string;
  readonly text: string | RichText;
  readonly correct: boolean;
  /** Empty if the author wrote none. */
  readonly explanation: string | RichText;
}

export interface QuizQuestion {
  readonly id: string;
  readonly kind: "single" | "multiple" | "number";
  readonly prompt: string | RichText;
  readonly options: readonly QuizOption[];
  /** Only a numeric question has these two, and it has no options. */
  readonly key?: AnswerKey;
  readonly explanation?: string | RichText;
  /** Set if the options must not be shuffled. */
  readonly keepsOrder?: true;
  /** The id of the heading or fold that teaches it. */
  readonly section?: string;
  /** Set if a prediction asks the same, so that the lesson shows it only to readers who have answered it. */
  readonly isRepeat?: true;
  /** Set if the question is not translated yet: the language that it is in. */
  readonly original?: Locale;
}

/** A quiz question or a prediction that the daily review can ask. */
export interface DailyReviewQuestion {
  /** The id of its stored answer. */
  readonly id: string;
  /** Questions of a lesson that share this are about the same idea. It is usually the id of their section. */
  readonly topic: string;
}

/** A prediction that can be asked outside its lesson. Its strings may have `code` and *emphasis*. */
export interface DailyReviewPrediction extends Expected {
  readonly id: string;
  /** The id of the heading above it. */
  readonly section?: string | undefined;
  readonly recap: string;
  readonly question: Markup;
  readonly unit?: string | undefined;
  readonly choices: readonly { readonly value: string; readonly label: string }[];
  readonly keepsOrder: boolean;
  readonly replies: readonly { readonly to: string; readonly text: Markup }[];
  readonly output: string;
  /** The output is from commands on a cluster, not from a function. */
  readonly isSimulated: boolean;
  /** It is shown in place of the explanation, which is then empty. */
  readonly takeaway?: string | undefined;
  readonly explanation: Markup;
}

export interface DailyReviewMaterial {
  /** The titles of the lesson's headings and folds, by id. */
  readonly sections: Readonly<Record<string, string>>;
  readonly predictions: readonly DailyReviewPrediction[];
}

/** All that the daily review needs of one lesson. */
export interface LessonQuestions extends DailyReviewMaterial, Pick<Lesson, "title" | "quiz"> {
  readonly original?: Locale | undefined;
  /** An exam is running, so `quiz` is empty. */
  readonly isQuizWithheld: boolean;
}

/** Compiled MDX: the body of a function, see compile/render.ts. */
export interface CompiledMdx {
  readonly code: string;
  readonly bundle?: TextBundle;
  /** Set if the text is not translated yet: the language that it is in. */
  readonly original?: Locale;
}

/** One lesson in one language: all that its page shows. */
export interface Lesson extends CompiledMdx {
  readonly id: string;
  readonly locale: Locale;
  readonly title: string;
  /** Empty if the lesson has none. */
  readonly summary: string;
  /** The reading, and everything that the reader does. */
  readonly minutes: number;
  readonly readingMinutes: number;
  readonly updated?: string;
  readonly objectives: readonly string[];
  readonly sources: readonly LessonSource[];
  readonly headings: readonly Heading[];
  readonly quiz: readonly QuizQuestion[];
  readonly dailyReview: DailyReviewMaterial;
  readonly translation: TranslationState;
}

/** Says which sections of a translation are outdated or missing. */
export interface TranslationState {
  /** The language that was written first. */
  readonly source: Locale;
  /** Section ids whose source has changed since they were translated; empty for the source itself. */
  readonly stale: readonly string[];
  /** The id of each heading's counterpart in the source, where the two differ. */
  readonly sourceIds?: Readonly<Record<string, string>>;
  /** Headings that only the source has. */
  readonly missing: readonly Heading[];
}

/** The result of loading content. Only in development can it be errors without a value. */
export type Loaded<T> =
  | { readonly ok: true; readonly value: T; readonly issues: readonly ContentIssue[] }
  | { readonly ok: false; readonly issues: readonly ContentIssue[] };

export interface GlossaryEntry {
  readonly id: string;
  readonly term: string;
  readonly definition: string;
  /** The lesson's title, and the section's path. Missing if no lesson uses the term. */
  readonly explainedIn?: { readonly title: string; readonly path: string };
}

export interface HintHeading {
  readonly title: string;
  /** Set if the heading ends with `{#added}`: the hint was inserted after students had opened the others. */
  readonly isAdded?: true;
}

/** A lab's instructions and hints, in one language. */
export interface LabTexts {
  readonly instructions: CompiledMdx | null;
  readonly hints: readonly (CompiledMdx & HintHeading)[];
  /** The same texts for a terminal. Their sources must not be published, because they can hide text. */
  readonly markdown: { readonly instructions: string; readonly hints: string };
}

export type { MissionParts } from "@/lib/contract/mission";

/** The parsed course.yaml, with its texts in both languages. */
export interface CourseManifest {
  readonly name?: Text;
  /** These two are files below content/. */
  readonly logo?: string;
  readonly preview?: string;
  readonly builtIn?: "before" | "after";
  readonly home?: { readonly title: Text; readonly lead: Text };
  readonly references?: ReferencePolicy;
  /** The URL template of "Report a problem". */
  readonly report?: string;
  readonly modules: readonly {
    readonly id: string;
    readonly title: Text;
    readonly summary: Text;
    readonly lessons: readonly ManifestLesson[];
  }[];
  readonly tracks: readonly ManifestTrack[];
  readonly path?: Readonly<Record<"start" | "order", readonly ManifestStep[]>> & {
    /** The course lacks some built-in lessons or labs, so the path may skip a lesson that a step assumes. */
    readonly adapted?: boolean;
  };
}

export interface ManifestTrack {
  readonly id: string;
  readonly title: Text;
  readonly audience: Text;
  /** A built-in track in a course that differs from the built-in one. It may skip a lesson that a step assumes. */
  readonly adapted?: boolean;
  readonly steps: readonly ManifestStep[];
  /** The steps of each of its earlier versions. */
  readonly formerSteps: readonly (readonly ManifestStep[])[];
  readonly ending?: EndingEntry & { readonly line: number };
}

/** A step with its line in course.yaml. */
export type ManifestStep = StepEntry & { readonly line: number };

export interface ManifestLesson {
  readonly id: string;
  /** Folder below content/. */
  readonly path: string;
  readonly short?: Text;
  readonly skippable?: boolean;
  readonly labs: readonly string[];
  /** Those of `labs` that are practice in depth. */
  readonly practice?: readonly string[];
  readonly assumes: readonly string[];
  readonly optional?: boolean;
  /** Set while the lesson is yet to be written. */
  readonly planned: Text | null;
}
