import type { AssignedMissionStatus, Start } from "@/lib/contract/assigned-mission";
import type { Recording } from "@/lib/contract/recording";
import { AttemptAutosave } from "../assigned/attempt-autosave";
import type { AssignmentServer, Reply } from "../assigned/services";
import type { Run } from "../store/attempt-repository";
import { hasInput } from "../store/recordings";
import { valueIn } from "./services";

/**
 * - `started`: a mission that asks for no diagnosis is not complete, or the student has started over
 * - `undiagnosed`: the student has run commands, and has not named a cause
 * - `unfinished`: the student has named a cause, and has yet to fix the incident or to confirm the cause
 * - `dropped`: the instructor has dropped the task
 */
export type TaskProgress =
  "untouched" | "started" | "undiagnosed" | "unfinished" | "done" | "dropped";

type RunSummary = Pick<Run, "key" | "playedAt" | "isFinished">;

/** Of two runs that were played at the same time, it returns the second. */
const pickLaterRun = (a: Run | undefined, b: Run | undefined): Run | undefined =>
  a && (!b || a.playedAt > b.playedAt) ? a : b;

/** A student's work on one mission of an exam. It keeps a copy of the server's state, so that the task opens without a connection. */
export class MissionWork {
  readonly autosave: AttemptAutosave;
  readonly #server: AssignmentServer;
  /** The server's last response to `start`, with the task's seed and grading rules. */
  #start: Start<Recording> | undefined;
  /** The newest run that the server is known to have. */
  #newestSavedRun: Run | undefined;
  /** By key: how much of each attempt the server is known to have. */
  readonly #confirmed = new Map<string, RunSummary>();

  /** @param isOffline whether the exam's last request got no response */
  constructor(
    server: AssignmentServer,
    owner: string,
    storage: () => Storage,
    isOffline: () => boolean,
  ) {
    this.#server = server;
    const start = async (key?: string): Promise<Reply<Start<Recording>>> => {
      // Without a connection, the last response is reused, with the newest saved run.
      const reply = this.#start && isOffline() ? "offline" : await this.#fetch(key);
      if (reply !== "offline" || !this.#start) return reply;
      return { value: { ...this.#start, run: this.#newestSavedRun } };
    };
    this.autosave = new AttemptAutosave(
      { standing: () => server.standing(), start, save: (run) => this.#save(run) },
      owner,
      storage,
    );
  }

  get progress(): TaskProgress {
    const run = pickLaterRun(this.#newestSavedRun, this.autosave.state().run);
    const attempts = [...this.#confirmed.values(), ...this.autosave.waiting];
    // The best attempt counts, so a task stays done when the student starts over.
    if (attempts.some(({ isFinished }) => isFinished)) return "done";
    if (!run || !hasInput(run.recording))
      return attempts.some(({ key }) => key !== run?.key) ? "started" : "untouched";
    if (!this.#start?.judging?.asksDiagnosis) return "started";
    return run.recording.inputs.some(({ type }) => type === "diagnose")
      ? "unfinished"
      : "undiagnosed";
  }

  /** Whether the server lacks any of the student's work, including work that it has refused. */
  get hasUnsentInput(): boolean {
    const { run, hasUnsent, refusal } = this.autosave.state();
    const isRefused = run ? this.#isUnconfirmed(run) : hasUnsent && refusal !== undefined;
    return this.isPending || isRefused;
  }

  /** Whether there is work that the server lacks and may still accept. */
  get isPending(): boolean {
    return this.autosave.waiting.some((run) => this.#isUnconfirmed(run));
  }

  /** Fetches the state of the task. @param forceReload whether to do so even if it is known, because another tab may have changed it */
  async load(forceReload: boolean): Promise<void> {
    if (forceReload || !this.#start) await this.#fetch();
  }

  /** Sends the unsent work of all tabs. */
  async flush(): Promise<void> {
    this.autosave.recover();
    if (this.autosave.state().hasUnsent) await this.autosave.sync();
  }

  async #fetch(key?: string): Promise<Reply<Start<Recording>>> {
    // The autosave dates each input by the server's clock, which it reads from a standing.
    const settingClock = this.autosave.state().standing ? undefined : this.autosave.sync();
    const [reply] = await Promise.all([this.#server.start(key), settingClock]);
    const start = valueIn(reply);
    this.#start = start ?? this.#start;
    this.#newestSavedRun = pickLaterRun(this.#newestSavedRun, start?.run);
    for (const attempt of start?.attempts ?? []) this.#confirm(attempt);
    return reply;
  }

  async #save(run: Run): Promise<Reply<AssignedMissionStatus>> {
    const reply = await this.#server.save(run);
    if (!valueIn(reply)) return reply;
    this.#newestSavedRun = pickLaterRun(this.#newestSavedRun, run);
    this.#confirm(run);
    return reply;
  }

  /** A recording also grows with the cluster's clock. That is no work of the student, so it does not count here. */
  #isUnconfirmed({ key, playedAt, isFinished }: RunSummary): boolean {
    const known = this.#confirmed.get(key);
    return !known || playedAt > known.playedAt || (isFinished && !known.isFinished);
  }

  #confirm({ key, playedAt, isFinished }: RunSummary): void {
    const summary = { key, playedAt, isFinished };
    if (this.#isUnconfirmed(summary)) this.#confirmed.set(key, summary);
  }
}
