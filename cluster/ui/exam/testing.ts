/** Stand-ins for the tests of an exam's page. */
import type { Generated } from "@/lib/contract/generated-question";
import type { Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import type { WorkItems } from "@/lib/contract/work-items";
import { PracticeServer, type PracticeServices } from "./practice/practice-server";
import { StoredPractice } from "./practice/record";

const text = (en: string) => ({ en, zh: en });

const missionWithId = (id: string): Mission => ({
  id,
  kind: "mission",
  lesson: "service",
  module: "node",
  title: text(`The title of ${id}`),
  summary: text(`The summary of ${id}`),
  minutes: 5,
  difficulty: "easy",
  version: "1",
  story: { en: [], zh: [] },
  cluster: { nodes: 1, addons: [] },
  standardFiles: false,
  parameters: {},
  files: {},
  setup: [],
  events: [],
  causes: [{ id: "port", parameters: {}, files: {}, setup: [], events: [] }],
  causesAtOnce: 1,
  possibleCauses: [{ id: "port", label: text("The port is wrong"), evidence: "8080" }],
  traffic: {},
  goals: [],
  rules: [],
});

/** Its right answer is "b". */
export const generated: Generated = {
  question: {
    given: [],
    prompt: text("What happens next?"),
    options: ["a", "b"].map((id) => ({ id, text: text(id) })),
  },
  solution: { answer: "b", reasons: {} },
};

export function recordingOf(seed: number, ...lines: string[]): Recording {
  const inputs = lines.map(
    (line, at) => ({ type: "run", lines: [line], isFast: false, at }) as const,
  );
  const lineup = { own: [], mistakes: [] };
  return { seed, locale: "en", lineup, kitVersion: "1", missionVersion: "1", inputs, end: 1_000 };
}

/** An exam whose task 1 is a mission of 10 points, and whose task 2 is a question of 2. It lasts 14 minutes. */
export function smallExam(items: WorkItems, changes: Partial<PracticeServices> = {}) {
  return new PracticeServer({
    title: "Practice exam",
    pool: {
      missions: [{ id: "refused", lesson: "service", hasDiagnosis: true }],
      generators: [{ id: "next", lesson: "service", script: "" }],
    },
    stored: new StoredPractice(items),
    lessonsRead: () => [],
    loadMission: async (id) => missionWithId(id),
    generate: async () => generated,
    judge: async () => ({ goals: [], reviewPoints: 0, isComplete: true }),
    now: () => Date.now(),
    ...changes,
  });
}
