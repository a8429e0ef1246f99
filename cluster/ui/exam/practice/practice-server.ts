import { randomId } from "@/lib/browser/random-id";
import type { AssignedMissionStatus } from "@/lib/contract/assigned-mission";
import type { ExamResults, ExamStanding, ExamPaper, PaperTask } from "@/lib/contract/exam";
import { withoutTitle } from "@/lib/contract/exam-tasks";
import type { Generated, GeneratorListing } from "@/lib/contract/generated-question";
import type { Mission } from "@/lib/contract/mission";
import { getExamGradingRules } from "@/lib/contract/mission-diagnosis";
import type { AssignmentServer, Refusal, Reply } from "../../assigned/services";
import { Withheld } from "../../common/mission-data";
import type { ExamServer, ExamWork } from "../services";
import { drawTasks, sizeOf, type Pool, type PracticeTask } from "./draw";
import { type PracticeSitting, type StoredPractice, withAnswers, withRun } from "./record";
import { resultsOf, type Judge } from "./scoring";

export interface PracticeServices {
  readonly title: string;
  readonly pool: Pool;
  readonly stored: StoredPractice;
  /** The ids of the lessons that the learner has read. */
  lessonsRead(): readonly string[];
  loadMission(id: string): Promise<Mission>;
  generate(generator: GeneratorListing, seed: number): Promise<Generated>;
  readonly judge: Judge;
  now(): number;
}

type Failure = Refusal | "offline" | undefined;

const minuteMs = 60_000;

function sizeOfTasks(tasks: readonly PracticeTask[]) {
  const missions = tasks.filter(({ kind }) => kind === "mission").length;
  return sizeOf(missions, tasks.length - missions);
}

/** Takes the place of the server in a practice exam. It needs nothing but the site's static files. */
export class PracticeServer implements ExamServer {
  readonly #services: PracticeServices;
  readonly #stored: StoredPractice;
  readonly #missions = new Map<string, Mission>();

  constructor(services: PracticeServices) {
    this.#services = services;
    this.#stored = services.stored;
  }

  isInMemory(): boolean {
    return this.#stored.isInMemory;
  }

  /** A page asks for the standing before anything else. */
  async standing(): Promise<Reply<ExamStanding>> {
    await this.#stored.load();
    return { value: this.#computeStanding() };
  }

  async start(): Promise<Reply<ExamPaper>> {
    const startFailure = this.#stored.read().sitting ? undefined : await this.#begin();
    const { sitting } = this.#stored.read();
    if (!sitting) return startFailure ?? "offline";
    const failure = await this.#loadMissions(sitting.tasks);
    if (failure) return failure;
    const tasks: PaperTask[] = [];
    for (const task of sitting.tasks) {
      const common = { id: task.id, number: tasks.length + 1, points: task.points };
      const mission = this.#missions.get(task.source);
      if (task.kind === "question")
        tasks.push({ ...common, kind: "question", question: task.question });
      else if (mission)
        tasks.push({ ...common, kind: "mission", mission: withoutTitle(mission, common.number) });
    }
    return { value: { standing: this.#computeStanding(), tasks } };
  }

  async save({ sittingId, answers, handIn }: ExamWork): Promise<Reply<ExamStanding>> {
    const now = this.#services.now();
    this.#stored.update(sittingId, (sitting) => {
      const inTime = answers.filter(({ answeredAt }) => answeredAt <= sitting.endsAt);
      const latest = withAnswers(sitting.answers, inTime);
      const endsNow = handIn === true && now < sitting.endsAt;
      return { answers: latest, ...(endsNow && { endsAt: now, isHandedIn: true }) };
    });
    return this.standing();
  }

  async discard(): Promise<Reply<ExamStanding>> {
    const { sitting } = this.#stored.read();
    // Another tab may have started the next exam already.
    if (sitting && this.#computeStanding().phase === "ended")
      this.#stored.write({ lastSources: sitting.tasks.map(({ source }) => source) });
    return this.standing();
  }

  async results(): Promise<Reply<ExamResults>> {
    const { sitting } = this.#stored.read();
    if (!sitting) return "offline";
    const failure = await this.#loadMissions(sitting.tasks);
    if (failure) return failure;
    return { value: await resultsOf(sitting, this.#missions, this.#services.judge) };
  }

  task(id: string): AssignmentServer {
    const sittingId = this.#stored.read().sitting?.id ?? "";
    const standing = async (): Promise<Reply<AssignedMissionStatus>> => {
      const { now, opensAt, endsAt = null } = this.#computeStanding();
      return { value: { now, opensAt, endsAt, runs: {}, outcome: "unfinished" } };
    };
    return {
      standing,
      start: async (key) => {
        const { sitting } = this.#stored.read();
        const task = sitting?.tasks.find((each) => each.id === id);
        const mission = this.#missions.get(task?.source ?? "");
        if (sitting?.id !== sittingId || !task || !mission) return "offline";
        const attempts = (sitting.runs[id] ?? []).toReversed();
        const run = attempts[0];
        const requested = attempts.find((each) => each.key === key);
        const judging = getExamGradingRules(mission);
        return { value: { seed: task.seed, judging, run, requested, attempts } };
      },
      save: (run) => {
        this.#stored.update(sittingId, ({ runs, endsAt }) =>
          run.playedAt <= endsAt ? { runs: { ...runs, [id]: withRun(runs[id] ?? [], run) } } : {},
        );
        return standing();
      },
    };
  }

  /** Draws the tasks and stores a new sitting. Resolves to the reason if a mission could not be loaded. */
  async #begin(): Promise<Failure> {
    const { pool, generate, lessonsRead, now } = this.#services;
    const { lastSources } = this.#stored.read();
    const tasks = await drawTasks(pool, { lessons: lessonsRead(), lastSources }, generate);
    // The clock starts only when everything has loaded, and only if no other tab was faster.
    const failure = await this.#loadMissions(tasks);
    if (failure || tasks.length === 0 || this.#stored.read().sitting) return failure;
    const startedAt = now();
    const endsAt = startedAt + sizeOfTasks(tasks).minutes * minuteMs;
    const work = { isHandedIn: false, answers: {}, runs: {} };
    const sitting: PracticeSitting = { id: randomId(), startedAt, endsAt, tasks, ...work };
    this.#stored.write({ lastSources, sitting });
    return undefined;
  }

  /** Loads the tasks' missions, except those that have left the course. A class's running exam can withhold them. */
  #loadMissions(tasks: readonly PracticeTask[]): Promise<Failure> {
    const { pool, loadMission } = this.#services;
    const sources = tasks.filter(({ kind }) => kind === "mission").map(({ source }) => source);
    const loading = pool.missions
      .filter(({ id }) => sources.includes(id) && !this.#missions.has(id))
      .map(async ({ id }) => this.#missions.set(id, await loadMission(id)));
    return Promise.all(loading).then(
      () => undefined,
      (error: unknown) =>
        error instanceof Withheld
          ? { code: "withheld", message: error.message, isTemporary: true }
          : "offline",
    );
  }

  #computeStanding(): ExamStanding {
    const { title, pool } = this.#services;
    const now = this.#services.now();
    const { sitting } = this.#stored.read();
    const size = sitting
      ? sizeOfTasks(sitting.tasks)
      : sizeOf(pool.missions.length, pool.generators.length);
    const opensAt = sitting?.startedAt ?? now;
    const isOver = sitting !== undefined && (sitting.isHandedIn || now >= sitting.endsAt);
    const answers = Object.values(sitting?.answers ?? {});
    return {
      ...size,
      now,
      title,
      phase: isOver ? "ended" : sitting ? "running" : "ready",
      sittingId: sitting?.id,
      kind: "regular",
      opensAt,
      closesAt: opensAt + size.minutes * minuteMs,
      hasOwnClock: true,
      needsRoomCode: false,
      endsAt: sitting?.endsAt,
      isHandedIn: sitting?.isHandedIn ?? false,
      answers: Object.fromEntries(answers.map(({ taskId, option }) => [taskId, option])),
      hasReview: isOver,
    };
  }
}
