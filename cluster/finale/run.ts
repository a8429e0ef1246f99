import { StatusError } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { Simulation } from "@/lib/sim";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { Replacements } from "@/cluster/live/linker/link";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import type { Probes } from "@/cluster/session/demonstration/probe";
import { probes } from "@/cluster/session/demonstration/probes";
import { Session, type SessionOptions } from "@/cluster/session/session";
import { joinSentences } from "@/cluster/tools/why/words";
import { ConsoleLog } from "./console-log";
import { DecisionLog, type LoggedDecision } from "./decision-log";
import type { FinaleOutline } from "./outline";
import type { Chapter, FinaleResult, Stop } from "./protocol";
import { selectDecisions } from "./select-decisions";
import { Supervisor } from "./supervisor";

export interface RunOptions {
  readonly kit: ClusterBundle;
  readonly drain: () => Promise<void>;
}

/** A chapter's description of a stop. `addStop` adds the picture, the time and the terminal's output. */
export interface StopPlan<View> extends Omit<
  Stop,
  "places" | "time" | "transcript" | "console" | "decisions"
> {
  readonly decisions?: readonly LoggedDecision[];
  /** Says what a correct part does. It follows `say`, unless one of the stop's decisions breaks a rule. */
  readonly ifCorrect?: Text | undefined;
  /** An earlier moment to draw. By default, the picture shows the cluster's current state. */
  readonly view?: View;
  /** These states replace the ones that the run draws. */
  readonly marks?: Stop["places"];
  /** The default is now. */
  readonly time?: number;
  readonly isFault?: boolean;
}

/** A chapter throws this when an event that it expects does not happen. */
export class MissedEventError extends Error {
  readonly title: Text;
  readonly explanation: Text | undefined;

  constructor(title: Text, explanation?: Text) {
    super(title.en);
    this.title = title;
    this.explanation = explanation;
  }
}

/** The live cluster restarts a process that throws. Here its error ends the run, so that the page can show it. */
class StrictSimulation extends Simulation {
  override spawn: Simulation["spawn"] = (name, factory, options) =>
    super.spawn(name, factory, { ...options, onError: "throw" });
}

interface ReachedStop extends Omit<Stop, "decisions"> {
  readonly decisions: readonly LoggedDecision[];
  readonly ifCorrect?: Text | undefined;
  /** How many lines the console had by then. */
  readonly logged: number;
}

/**
 * A cluster on a student's parts, and the stops that its current chapter has reached.
 * Each finale has a subclass, which draws the cluster.
 */
export abstract class FinaleRun<View> {
  abstract readonly outline: FinaleOutline;
  readonly supervisor: Supervisor;
  /** The probes of the outline's labs report the decisions. */
  protected readonly probes: Probes = probes;
  readonly #options: RunOptions;
  readonly #console = new ConsoleLog();
  #outcome: FinaleResult | undefined;
  #stops: ReachedStop[] = [];
  /** How many of the log's decisions earlier chapters have covered. */
  #covered = 0;
  #session: Session | undefined;
  #log: DecisionLog | undefined;
  #chapterStart = 0;
  /** The time of the latest stop. */
  #lastStop = 0;
  #printed = "";

  constructor(options: RunOptions, own: Replacements) {
    this.#options = options;
    this.supervisor = new Supervisor(
      own,
      () => this.now,
      (error) => this.isExpected(error),
    );
  }

  /** Returns the state of the picture's places. @param place the highlighted one */
  protected abstract drawPlaces(place: string, view?: View): Stop["places"];

  protected createSession(options: SessionOptions): Session {
    return new Session(options);
  }

  /** Whether a lab asks for this exception, so that it doesn't end the run. */
  protected isExpected(error: unknown): boolean {
    return error instanceof StatusError;
  }

  /** Whether a process's informer for a kind reports its decisions. */
  protected followsInformer(_process: string, _kind: string | undefined): boolean {
    return false;
  }

  /** @throws what the student's modules throw while they load */
  boot(): void {
    const process = (): string => this.#process;
    this.#log = new DecisionLog(this.#options.kit, this.supervisor, {
      outline: this.outline,
      probes: this.probes,
      now: () => this.now,
      process,
      followsInformer: (kind) => this.followsInformer(process(), kind),
    });
    this.#session = this.createSession({
      kit: this.#log.kit,
      drain: this.#options.drain,
      replacements: this.supervisor.replacements,
      tracesMessages: false,
      newSimulation: (options) => new StrictSimulation(options),
    });
  }

  get session(): Session {
    return this.#session!;
  }

  get live(): LiveCluster {
    return this.session.live;
  }

  get now(): number {
    return this.#session?.live.sim.now ?? 0;
  }

  get #process(): string {
    return this.#session?.live.recorder.activeProcess ?? "";
  }

  /** The times of the following stops count from now. */
  beginChapter(): void {
    this.#stops = [];
    this.#outcome = undefined;
    this.#chapterStart = this.#lastStop = this.now;
  }

  /** Returns the chapter's stops. Each rule that was broken meanwhile is at one of them, even if the script lists other decisions. */
  endChapter(): Chapter {
    const entries = this.#log?.entries ?? [];
    const listed = new Set(this.#stops.flatMap(({ decisions }) => decisions));
    const broken = entries.slice(this.#covered).filter((one) => one.violation && !listed.has(one));
    this.#covered = entries.length;
    const findStop = ({ part, time }: LoggedDecision): ReachedStop | undefined =>
      this.#stops.find((stop) => stop.part === part && this.#chapterStart + stop.time >= time) ??
      this.#stops.at(-1);
    const stops = this.#stops.map((reached) => {
      const { logged, ifCorrect, ...stop } = reached;
      const added = broken.filter((decision) => findStop(decision) === reached);
      const decisions = selectDecisions([...stop.decisions, ...added]);
      const isCorrect = ifCorrect && !decisions.some(({ violation }) => violation);

      return {
        ...stop,
        say: isCorrect ? joinSentences(stop.say, ifCorrect) : stop.say,
        decisions,
        console: this.#console.take(this.#chapterStart + stop.time, logged),
      };
    });
    return { stops, outcome: this.#outcome };
  }

  /** Adds a line to the console. Call this while the student's code logs it. */
  logLine(text: string): void {
    const at = this.supervisor.findLine(new Error());
    this.#console.add(text, { time: this.now, process: this.#process, at });
  }

  /** Records what has happened, unless an error of the student's code has cut the wait for it short. */
  settle(outcome: FinaleResult): void {
    if (!this.supervisor.problem) this.#outcome = outcome;
  }

  /** Runs commands. The next stop shows them, with their output. */
  async type(...lines: string[]): Promise<void> {
    this.print(await this.session.play(lines));
  }

  /** Adds a command's output to the next stop. */
  print(output: string): void {
    this.#printed += output;
  }

  /**
   * Lets time pass until the condition holds, the student's code fails, or this many seconds are over.
   * @param step the ms between two looks at the condition
   */
  async pass(seconds: number, hasHappened = (): unknown => false, step = 10): Promise<void> {
    const end = this.now + seconds * 1_000;
    while (!hasHappened() && !this.supervisor.problem && this.now < end)
      await this.session.tick(step);
  }

  /** @param missed says what did not happen, if the time runs out */
  async expect(seconds: number, hasHappened: () => unknown, missed: Text): Promise<void> {
    await this.pass(seconds, hasHappened);
    this.check(hasHappened(), missed);
  }

  /** Ends the chapter if the event that the next stop describes has not happened, or the student's code has failed. */
  check(hasHappened: unknown, missed: Text): void {
    if (!hasHappened || this.supervisor.problem) throw new MissedEventError(missed);
  }

  /** The decisions of a part in a span of time, by default since the latest stop. */
  decisionsOf(part: Stop["part"], from = this.#lastStop, to = this.now): LoggedDecision[] {
    const entries = this.#log?.entries ?? [];
    return entries.filter((one) => one.part === part && one.time >= from && one.time <= to);
  }

  addStop({
    decisions = [],
    view,
    marks,
    time = this.now,
    isFault,
    ...stop
  }: StopPlan<View>): void {
    const places = this.draw(stop.place, view, isFault);
    this.#lastStop = time;
    this.#stops.push({
      ...stop,
      time: time - this.#chapterStart,
      places: { ...places, ...marks },
      decisions,
      logged: this.#console.count,
      transcript: this.#printed || undefined,
    });
    this.#printed = "";
  }

  /** Takes back the latest stop, whose claim has turned out to be false. */
  retractStop(): void {
    this.#stops.pop();
  }

  /** Draws the cluster, by default as it is now, and highlights a place. */
  draw(place: string, view?: View, isFault = false): Stop["places"] {
    if (!this.#session) return {};
    const places = this.drawPlaces(place, view);
    return { ...places, [place]: { ...places[place], tone: isFault ? "fail" : "new" } };
  }
}
