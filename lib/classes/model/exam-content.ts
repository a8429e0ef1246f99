/** The interface through which exams read the course. lib/site implements it. */
import type { Generated } from "@/lib/contract/generated-question";
import type { Mission } from "@/lib/contract/mission";
import type { EmbeddedImages } from "@/lib/contract/rich-text";
import type { Text } from "@/lib/contract/text";

export interface QuestionSource {
  readonly id: string;
  readonly lesson: string;
  readonly examOnly?: boolean | undefined;
  readonly proposed?: boolean | undefined;
  /**
   * Set for a fixed question from a quiz, whose prompt is the same for every student. A generator
   * has none here, because it writes a new prompt for each random seed.
   */
  readonly prompt?: Text | undefined;
  /** Only a generator has a title. */
  readonly title?: Text | undefined;
}

/** The parts of the course that an exam's tasks are drawn from. */
export interface ExamContent {
  mission(id: string): Promise<Mission | undefined>;
  /** Lists all sources of questions: both the generators and the fixed questions of the quizzes. */
  generators(): Promise<readonly QuestionSource[]>;
  /** The images of a quiz's question, including those of its explanations. */
  images?(id: string): Promise<EmbeddedImages>;
  /**
   * A question's version. It changes when the prompt, the options or the right answer is edited, or
   * for a generator, when its script is edited.
   */
  version?(id: string): Promise<string | undefined>;
  /** Undefined if the course has no such generator. */
  generate(id: string, seed: number): Promise<Generated | undefined>;
}
