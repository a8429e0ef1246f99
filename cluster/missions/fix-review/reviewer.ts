/** Decides whether a fix that has reached the goals is a good one. */
import type { PersistentVolume } from "@reconcile/api";
import { labOfRevision, type Goal } from "@/lib/contract/mission";
import {
  failedTestText,
  type FixSummary,
  type Objection,
  type FixReview,
  type FixReviewCheck,
  type FixReviewStatus,
} from "@/lib/contract/fix-review";
import type { Variant } from "@/lib/contract/mission-variant";
import type { Text } from "@/lib/contract/text";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { duration } from "@/cluster/basics/duration";
import type { Explainer } from "../explanation";
import type { Expressions } from "../expressions";
import { measuredTraffic } from "../measured-traffic";
import type { HiddenCommands } from "../setup";
import type { Visitors } from "../visitors";
import { CommandLog } from "./command-log";
import { type ClusterState, type Harm, harmSince, isStepOfRepair } from "./harm";
import { StudentCommand } from "./student-command";
import { listDurabilityChecks } from "./durability-checks";
import { fixReviewWords } from "./words";

/** The student's terminal, as the review needs it. */
export interface Terminal {
  hasQueuedLines(): boolean;
  print(text: Text): void;
}

/** What the terminal reports about one command line. */
export interface CommandObserver {
  /** The command has changed something in the cluster. */
  onChange(): void;
  /** It has started a background job. */
  onJob(ended: Promise<unknown>): void;
  /** The terminal shows a prompt again. */
  onReturn(): void;
}

export interface FixReviewStage {
  readonly live: LiveCluster;
  readonly hidden: HiddenCommands;
  readonly expressions: Expressions;
  readonly explainer: Explainer;
  readonly visitors: Visitors;
  readonly terminal: Terminal;
  /** Forgets for how long the goals have held. */
  reopenGoals(): void;
  /** The first goal that does not hold. */
  openGoal(): Goal | undefined;
  /** Called when the durability checks have ended, with any result. */
  onEnd(): void;
}

export class FixReviewer {
  status: FixReviewStatus | undefined;
  summary: FixSummary | undefined;
  /** The virtual time at which the running or accepted review began. */
  startedAt: number | undefined;
  /** Whether other source was deployed after the fix had been accepted. */
  hasLaterDeployment = false;
  readonly #mission: Variant;
  readonly #review: FixReview;
  readonly #stage: FixReviewStage;
  readonly #commandLog: CommandLog;
  readonly #findHarm: (now: ClusterState) => Harm[];
  /** Checks with `always` that were false at some time. */
  readonly #brokenChecks = new Set<FixReviewCheck>();
  /** Checks with `always` that the review itself has made false. */
  readonly #excusedChecks = new Set<FixReviewCheck>();
  /** For each objection that stands, the number of the student's changes when it was raised. */
  readonly #raisedAt = new Map<string, number>();
  #changeCount = 0;
  readonly #answeredObjections = new Map<string, Text>();
  #failedTests: Readonly<Record<string, Text>> = {};
  /** Why the latest fix did not last. It stands until the goals hold after another change. */
  #relapse: Objection | undefined;
  #mayReviewAgain = false;
  /** Whether the student changed the cluster while the review ran. Its result then does not count. */
  #isDisturbed = false;
  #commands: StudentCommand[] = [];
  /** When the goals were reached after the last objection, without the time that earlier reviews took. */
  #fixedAt: number | undefined;
  #reviewTime = 0;

  constructor(mission: Variant, review: FixReview, stage: FixReviewStage) {
    this.#mission = mission;
    this.#review = review;
    this.#stage = stage;
    const measured = measuredTraffic(mission).names.map(
      (name) => [name, stage.visitors.results[name]!] as const,
    );
    this.#commandLog = new CommandLog(new Map(measured), review.expectedFailures ?? []);
    const allow = review.allow.filter(
      ({ causes }) => causes?.some((id) => mission.causes.includes(id)) ?? true,
    );
    this.#findHarm = harmSince(this.#captureState(), { ...review, allow });
  }

  get isRunning(): boolean {
    return this.status?.state === "running";
  }

  /** @param elapsed returns the virtual ms since the mission began */
  noteCommand(line: string, elapsed: () => number): CommandObserver {
    const command = new StudentCommand(line, this.#stage.live.sim.now);
    this.#commands = [...this.#commands.filter(({ isRunning }) => isRunning), command];
    this.#commandLog.noteCommand();
    this.#mayReviewAgain ||= this.#stage.live.cluster.oldBehaviors.reviewsAgainAfterAnyCommand;
    let hasUnexaminedChange = false;
    const noteHarms = () => {
      if (hasUnexaminedChange && !this.isRunning) this.#noteHarms();
      hasUnexaminedChange = false;
    };
    return {
      onChange: () => {
        command.noteChange();
        this.#changeCount++;
        this.#commandLog.noteChange(command, elapsed());
        // A new line waits for the review, but a button's command and one that is already running do not.
        this.#isDisturbed ||= this.isRunning;
        hasUnexaminedChange = this.#mayReviewAgain = true;
      },
      onJob: (ended) => void command.noteJob(ended).then(noteHarms),
      onReturn() {
        command.noteReturn();
        noteHarms();
      },
    };
  }

  /** @param failedTests for each deployed revision that fails its lab's tests, the title of one */
  noteDeployment(failedTests: Readonly<Record<string, Text>>): void {
    this.#failedTests = failedTests;
    this.#changeCount++;
    this.hasLaterDeployment ||= this.summary !== undefined;
    this.#mayReviewAgain = true;
    this.#isDisturbed ||= this.isRunning;
  }

  /** Called at each check of the goals, except while the review runs. */
  update(isFixed: boolean, elapsed: number): void {
    this.#commandLog.noteTraffic(elapsed);
    this.#watchChecks();
    this.#fixedAt = isFixed ? (this.#fixedAt ?? elapsed - this.#reviewTime) : undefined;
    if (!isFixed && !this.status) return;
    // A script that is still running may be about to remove what the review would object to.
    if (this.status?.state !== "objected" && !this.#isTerminalIdle())
      return this.#updateStatus({ state: "waiting", objections: [] });
    const objections = this.#listObjections(isFixed);
    const isReady = isFixed && objections.length === 0 && (!this.#relapse || this.#mayReviewAgain);
    if (isReady && this.#isTerminalIdle()) return void this.#run();
    if (this.#relapse && !isReady) objections.push(this.#relapse);
    this.#updateStatus({ state: objections.length > 0 ? "objected" : "waiting", objections });
  }

  #isTerminalIdle(): boolean {
    const { terminal, live } = this.#stage;
    return (
      !terminal.hasQueuedLines() && !this.#commands.some((one) => one.delaysReview(live.sim.now))
    );
  }

  #captureState(): ClusterState {
    const { stored, faults, cluster } = this.#stage.live;
    const volumes = new Map(
      stored
        .list<PersistentVolume>("persistentvolumes")
        .map((one) => [one.metadata?.name ?? "", new Map(cluster.cloud.volumeFiles(one))]),
    );
    return { objects: stored.dump(), faults: faults.active, volumes };
  }

  #holds(check: FixReviewCheck): boolean {
    return this.#stage.expressions.holds(check.check);
  }

  #watchChecks(): void {
    for (const check of this.#review.checks) {
      if (!check.always || this.#brokenChecks.has(check)) continue;
      if (this.#holds(check)) this.#excusedChecks.delete(check);
      else if (!this.#excusedChecks.has(check)) {
        this.#brokenChecks.add(check);
        this.#noteHarms();
      }
    }
  }

  /** A step of a repair is risky only if it was still in place when the review objected. */
  #noteHarms(): void {
    const harms = this.#findHarm(this.#captureState());
    const steps = harms.filter(isStepOfRepair).map(({ text }) => text.en);
    this.#commandLog.noteHarms(
      this.#harmObjections(harms).map(({ text }) => ({ text, isStep: steps.includes(text.en) })),
    );
  }

  #harmObjections(harms = this.#findHarm(this.#captureState())): Objection[] {
    return [
      ...harms.map(({ harm, object, detail, text, isFinal }) => ({
        text,
        isFinal,
        code: `harm: ${harm}, object: ${object}${detail && `, detail: ${detail}`}`,
      })),
      ...[...this.#brokenChecks].map(({ problem }) => ({ text: problem, isFinal: true })),
    ];
  }

  /** The mission's checks describe a finished fix, so they count only while the goals hold. */
  #listObjections(isFixed: boolean): Objection[] {
    const rules = this.#mission.rules
      .filter(({ repairable }) => repairable)
      .map(({ text, check }): FixReviewCheck => ({ problem: fixReviewWords.rule(text), check }));
    const failed = isFixed
      ? [...rules, ...this.#review.checks].filter((one) => !one.always && !this.#holds(one))
      : [];
    return [
      ...this.#harmObjections(),
      ...Object.entries(this.#failedTests).map(([revision, title]) => ({
        text: failedTestText(labOfRevision(revision), title),
      })),
      ...failed.map(({ problem, check }) => ({
        text: problem,
        subject: this.#stage.explainer.explain(check),
      })),
      ...(isFixed && this.#commands.some((one) => one.changesInBackground)
        ? [{ text: fixReviewWords.backgroundJob }]
        : []),
    ];
  }

  /** Prints each objection when it first appears. */
  #updateStatus(change: Pick<FixReviewStatus, "state"> & Partial<FixReviewStatus>): void {
    const before = this.status;
    this.status = { steps: [], objections: [], ...before, ...change };
    const { state, objections } = this.status;
    if (state === "objected") this.#fixedAt = undefined;
    for (const { text } of before?.objections ?? []) {
      if (objections.some((one) => one.text.en === text.en)) continue;
      // An objection that has gone away by itself is nothing that the student improved.
      if (this.#changeCount > this.#raisedAt.get(text.en)!)
        this.#answeredObjections.set(text.en, text);
      this.#raisedAt.delete(text.en);
    }
    for (const objection of objections) {
      if (this.#raisedAt.has(objection.text.en)) continue;
      this.#raisedAt.set(objection.text.en, this.#changeCount);
      this.#stage.terminal.print(fixReviewWords.objection(objection));
    }
  }

  async #run(): Promise<void> {
    const { visitors, terminal } = this.#stage;
    const { sim } = this.#stage.live;
    const startedAt = (this.startedAt = sim.now);
    const restoreFailures = visitors.saveFailures();
    this.#mayReviewAgain = this.#isDisturbed = false;
    this.#updateStatus({ state: "running", objections: [], steps: [] });
    const commandSummary = this.#commandLog.summary(new Set(this.#answeredObjections.keys()));
    terminal.print(fixReviewWords.begins);
    const relapse = await this.#runDurabilityChecks();
    this.#reviewTime += sim.now - startedAt;
    restoreFailures();
    this.#commandLog.forgetTraffic();
    for (const check of this.#review.checks) this.#excusedChecks.add(check);
    this.#relapse = this.#isDisturbed ? undefined : relapse;
    if (this.#relapse) this.#answeredObjections.set(this.#relapse.text.en, this.#relapse.text);
    if (this.#isDisturbed) this.#updateStatus({ state: "waiting" });
    else if (relapse) this.#updateStatus({ state: "objected", objections: [relapse] });
    else {
      this.summary = {
        ...commandSummary,
        recoveredAfter: this.#fixedAt ?? 0,
        answered: [...this.#answeredObjections.values()],
      };
      this.#updateStatus({ state: "accepted" });
      terminal.print(fixReviewWords.accepted);
    }
    if (!this.summary) this.startedAt = undefined;
    this.#stage.onEnd();
  }

  /** Resolves to what went wrong, if anything. */
  async #runDurabilityChecks(): Promise<Objection | undefined> {
    const stage = this.#stage;
    const begin = (text: Text) => {
      this.#updateStatus({ state: "running", steps: [...this.status!.steps, text] });
      stage.terminal.print(fixReviewWords.step(text));
    };
    for (const step of listDurabilityChecks(this.#review, this.#mission.bugs, stage)) {
      begin(step.text);
      const error = await step.run();
      if (error !== undefined) return { text: fixReviewWords.stepFailed(step.text, error) };
    }
    begin(fixReviewWords.goalsAgain);
    stage.reopenGoals();
    const { sim } = stage.live;
    const holdTime = this.#mission.goals.reduce((sum, goal) => sum + duration(goal.for ?? "0s"), 0);
    const deadline = sim.now + duration(this.#review.within) + holdTime;
    for (;;) {
      await sim.clock.sleep(1_000);
      const goal = stage.openGoal();
      const isLate = sim.now >= deadline;
      if (goal && isLate) {
        const subject = stage.explainer.explain(goal.check ?? "true");
        return { text: fixReviewWords.relapse(goal.text), subject };
      }
      if (goal) continue;
      const [problem] = this.#listObjections(true);
      if (!problem || isLate) return problem;
    }
  }
}
