/** Chooses the tasks of a practice exam. */
import type { Generated, GeneratorListing } from "@/lib/contract/generated-question";
import type { MissionListing } from "@/lib/contract/mission";
import { practiceMissionMinutes } from "@/lib/contract/practice-exam";

/** The course's missions and generators that a practice exam can have. */
export interface Pool {
  readonly missions: readonly Pick<MissionListing, "id" | "lesson" | "hasDiagnosis">[];
  readonly generators: readonly GeneratorListing[];
}

export type PracticeTask = {
  readonly id: string;
  readonly points: number;
  /** The id of the mission or generator. */
  readonly source: string;
  readonly seed: number;
} & ({ readonly kind: "mission" } | ({ readonly kind: "question" } & Generated));

export interface Learner {
  /** The ids of the lessons that they have read. */
  readonly lessons: readonly string[];
  /** The ids of the missions and generators in their last practice exam. */
  readonly lastSources: readonly string[];
}

const perMission = { most: 2, points: 10, minutes: practiceMissionMinutes };
const perQuestion = { most: 3, points: 2, minutes: 2 };

/** Returns the size of an exam that is drawn from this many missions and question generators. */
export function sizeOf(missions: number, questions: number) {
  const missionCount = Math.min(missions, perMission.most);
  const questionCount = Math.min(questions, perQuestion.most);
  return {
    taskCount: missionCount + questionCount,
    hasMissions: missionCount > 0,
    points: missionCount * perMission.points + questionCount * perQuestion.points,
    minutes: missionCount * perMission.minutes + questionCount * perQuestion.minutes,
  };
}

/** Sorts the best candidates first, and equal ones in a random order. */
function rankCandidates<T extends Pool["missions"][number]>(
  candidates: readonly T[],
  { lessons, lastSources }: Learner,
  random: () => number,
): T[] {
  // Each criterion outweighs all later ones. The random part is below 1, so it only breaks ties.
  const rankOf = ({ id, lesson, hasDiagnosis }: T): number =>
    (hasDiagnosis ? 4 : 0) + (lessons.includes(lesson) ? 2 : 0) + Number(!lastSources.includes(id));
  return candidates
    .map((candidate) => ({ candidate, rank: rankOf(candidate) + random() }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ candidate }) => candidate);
}

/**
 * Draws missions, and then questions. A generator that fails is replaced by the next.
 * @param random returns a number from 0 up to, but not including, 1
 */
export async function drawTasks(
  pool: Pool,
  learner: Learner,
  generate: (generator: GeneratorListing, seed: number) => Promise<Generated>,
  random: () => number = Math.random,
): Promise<PracticeTask[]> {
  const tasks: PracticeTask[] = [];
  const createTask = (source: string, points: number) => {
    const seed = 1 + Math.floor(random() * 999_999);
    return { id: String(tasks.length + 1), points, source, seed };
  };
  for (const { id } of rankCandidates(pool.missions, learner, random).slice(0, perMission.most))
    tasks.push({ ...createTask(id, perMission.points), kind: "mission" });
  const taskLimit = tasks.length + perQuestion.most;
  for (const generator of rankCandidates(pool.generators, learner, random)) {
    if (tasks.length === taskLimit) break;
    const task = createTask(generator.id, perQuestion.points);
    const generated = await generate(generator, task.seed).catch(() => undefined);
    if (generated) tasks.push({ ...task, kind: "question", ...generated });
  }
  return tasks;
}
