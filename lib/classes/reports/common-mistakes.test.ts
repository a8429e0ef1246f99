import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { generator, listed } from "@/lib/contract/generator";
import { onEachDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { listTaskSources } from "../actions/exams";
import type { ExamContent } from "../model/exam-content";
import { enroll, newClass } from "../testing";
import { choose, examContent, examOf, sit } from "../testing/exams";
import { tallyMistakes } from "./common-mistakes";
import { getExamOverview } from "./exam-overview";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const source = "votes";
const title = { en: "Counting votes", zh: "计票" };

/** No two papers of this course have the same options or explanations. */
function createCourse(): ExamContent {
  const voters: string[] = [];
  const { generate } = generator({
    section: source,
    draw() {
      const count = voters.push(`n${voters.length}`);
      const options = ["right", "twice", "late"].map((value) => ({
        value,
        text: `${value} ${count}`,
        reason: `\`${"x".repeat(count)}\` counts ${count / 2} of ${listed(voters).en} ${value}.`,
      }));
      return { given: [], prompt: "Who wins?", answer: "right", options };
    },
  });
  return {
    ...examContent,
    generators: async () => [{ id: source, lesson: "intro", title }],
    generate: (_id, seed) => generate(seed),
  };
}

onEachDatabase("a generated question's results", (databases) => {
  it("have its title, and group the final wrong answers of different variants", async () => {
    const teacher = { ...(await newClass(await databases.fresh())), examContent: createCourse() };
    const { examId } = await examOf(teacher, {
      tasks: [{ kind: "question", points: 1, pool: [source] }],
    });
    for (const word of ["late", "twice", "right", "twice", "nothing", "twice"]) {
      const student = await enroll(teacher);
      const paper = await sit(student, examId);
      const task = paper.tasks.find((each) => each.kind === "question")!;
      const option = task.question.options.find(({ text }) => text.en.startsWith(word));
      if (option) await choose(student, examId, paper, task, [option.text.en]);
    }
    async function tally() {
      const tallies = await tallyMistakes(teacher, await getExamOverview(teacher, examId), [
        source,
      ]);
      return tallies.get(source);
    }
    expect((await listTaskSources(teacher)).generators).toMatchObject([{ title }]);
    expect(await tally()).toBeUndefined();

    wait(62);
    expect(await tally()).toMatchObject({
      answers: 6,
      mistakes: [
        { chosen: 3, answer: { en: expect.stringContaining("twice") } },
        { chosen: 1, reason: { en: expect.stringContaining("late") } },
      ],
    });

    await actions["correct-entry"](teacher, { examId, source, correction: "full-credit" });
    expect(await tally()).toBeUndefined();
  });
});
