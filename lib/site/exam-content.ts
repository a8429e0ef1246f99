import type { ExamContent } from "@/lib/classes/model/exam-content";
import { getExamQuestions, getGenerators, getGeneratorScript } from "@/lib/content";
import type { ExamQuestion } from "@/lib/content/model/types";
import type { QuestionGenerator } from "@/lib/contract/generated-question";
import { generator } from "@/lib/contract/generator";
import { missionLab } from "@/lib/contract/mission";
import { toText } from "@/lib/contract/text";
import { digestText } from "@/lib/contract/text-digest";
import { missionOf } from "./missions";

/**
 * A generator is the course's own code, which the build has already run in Node. So it needs no
 * sandbox, where some of them could not run. Node loads each distinct script once.
 */
async function loadGenerator(script: string): Promise<QuestionGenerator> {
  const url = `data:text/javascript;base64,${Buffer.from(script).toString("base64")}`;
  const loaded = (await import(
    /* webpackIgnore: true */ /* turbopackIgnore: true */ /* @vite-ignore */ url
  )) as { default: QuestionGenerator };
  return loaded.default;
}

async function findWrittenQuestion(id: string): Promise<ExamQuestion | undefined> {
  return (await getExamQuestions()).find((each) => each.id === id);
}

/** The course's missions and questions. No script is sent for an exam, so the policy on references excludes none. */
export const examContent: ExamContent = {
  mission: (id) => missionOf(missionLab(id)),
  generators: async () => [
    ...(await getGenerators()),
    ...(await getExamQuestions()).map(({ id, lesson, examOnly, draft }) => ({
      id,
      lesson,
      examOnly,
      prompt: toText(draft.prompt),
    })),
  ],
  images: async (id) => (await findWrittenQuestion(id))?.images ?? {},
  async version(id) {
    const written = await findWrittenQuestion(id);
    const source = written
      ? JSON.stringify(written.draft, (key, value: unknown) =>
          key === "reason" ? undefined : value,
        )
      : await getGeneratorScript(id);
    return source === null ? undefined : digestText(source);
  },
  async generate(id, seed) {
    const written = await findWrittenQuestion(id);
    if (written) return generator({ section: id, draw: () => written.draft }).generate(seed);
    const script = await getGeneratorScript(id);
    return script === null ? undefined : (await loadGenerator(script)).generate(seed);
  },
};
