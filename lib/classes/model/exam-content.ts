/** The interface through which exams read the course. lib/site implements it. */
import type { Generated } from "@/lib/contract/generated-question";
import type { Mission } from "@/lib/contract/mission";
import type { EmbeddedImages } from "@/lib/contract/rich-text";
import type { Text } from "@/lib/contract/text";

export interface QuestionSource {
  readonly id: string;
  readonly lesson: string;
  readonly examOnly?: boolean | undefined;
  /** Set for a quiz's question, of which a seed changes only the order of the options. */
  readonly prompt?: Text | undefined;
}

/** The parts of the course that an exam's tasks are drawn from. */
export interface ExamContent {
  mission(id: string): Promise<Mission | undefined>;
  /** The generators, and the questions of the quizzes. */
  generators(): Promise<readonly QuestionSource[]>;
  /** The images of a quiz's question, including those of its explanations. */
  images?(id: string): Promise<EmbeddedImages>;
  /** It changes with a question's prompt, options or key, and with a generator's script. */
  version?(id: string): Promise<string | undefined>;
  /** Undefined if the course has no such generator. */
  generate(id: string, seed: number): Promise<Generated | undefined>;
}
