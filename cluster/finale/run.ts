import type { Item } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { Simulation } from "@/lib/sim";
import type { Kit } from "@/cluster/live/linker/kit";
import type { Replacements } from "@/cluster/live/linker/link";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { etcdLeader, memberStatus } from "@/cluster/live/live-etcd";
import { say } from "@/cluster/tools/why/words";
import { pictureOf, type FullState, type View } from "@/cluster/tours/apply/picture";
import { ApplyRun } from "@/cluster/tours/apply/run";
import { ConsoleLog } from "./console-log";
import { DecisionLog, type LoggedDecision } from "./decision-log";
import type { Chapter, Outcome, Stop } from "./protocol";
import { selectDecisions } from "./select-decisions";
import { Supervisor } from "./supervisor";

export interface RunOptions {
  readonly kit: Kit;
  readonly drain: () => Promise<void>;
}

/** A chapter's description of a stop. `addStop` adds the picture, the time and the terminal's output. */
export interface StopPlan extends Omit<
  Stop,
  "places" | "time" | "transcript" | "console" | "decisions"
> {
  readonly decisions?: readonly LoggedDecision[];
  /** The step and the etcd revision to draw. By default, the picture shows the cluster's current state. */
  readonly view?: Partial<Omit<View, "place">>;
  /** These states replace the ones that the tour's picture draws. */
  readonly marks?: Stop["places"];
  /** The default is now. */
  readonly time?: number;
  readonly isFault?: boolean;
}

/** A chapter throws this when an event that it expects does not happen. */
export class Missed extends Error {
  readonly title: Text;

  constructor(title: Text) {
    super(title.en);
    this.title = title;
  }
}

/** The live cluster restarts a process that throws. Here its error ends the run, so that the page can show it. */
class StrictSimulation extends Simulation {
  override spawn: Simulation["spawn"] = (name, factory, options) =>
    super.spawn(name, factory, { ...options, onError: "throw" });
}

interface ReachedStop extends Omit<Stop, "decisions"> {
  readonly decisions: readonly LoggedDecision[];
}

/** The tour's cluster on a student's parts, and the stops that its current chapter has reached. */
export class FinaleRun {
  readonly supervisor: Supervisor;
  /** The kind of object whose informer in the controller manager reports its decisions. */
  followedKind = "Deployment";
  readonly #options: RunOptions;
  readonly #console = new ConsoleLog();
  #outcome: Outcome | undefined;
  #stops: ReachedStop[] = [];
  /** How many of the log's decisions earlier chapters have covered. */
  #covered = 0;
  #tour: ApplyRun | undefined;
  #log: DecisionLog | undefined;
  #chapterStart = 0;
  /** The time of the latest stop. */
  #lastStop = 0;
  #printed = "";

  constructor(options: RunOptions, own: Replacements) {
    this.#options = options;
    this.supervisor = new Supervisor(own, () => this.now);
  }

  /** @throws what the student's modules throw while they load */
  boot(): void {
    const process = (): string => this.#process;
    this.#log = new DecisionLog(this.#options.kit, this.supervisor, {
      now: () => this.now,
      process,
      followsInformer: (kind) => process() === "controller-manager" && kind === this.followedKind,
    });
    this.#tour = new ApplyRun({
      kit: this.#log.kit,
      drain: this.#options.drain,
      replacements: this.supervisor.replacements,
      tracesMessages: false,
      newSimulation: (options) => new StrictSimulation(options),
    });
  }

  get tour(): ApplyRun {
    return this.#tour!;
  }

  get live(): LiveCluster {
    return this.tour.session.live;
  }

  get now(): number {
    return this.#tour?.session.live.sim.now ?? 0;
  }

  get #process(): string {
    return this.#tour?.session.live.recorder.activeProcess ?? "";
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
    const stops = this.#stops.map((stop) => {
      const added = broken.filter((decision) => findStop(decision) === stop);
      const decisions = selectDecisions([...stop.decisions, ...added]);
      return { ...stop, decisions, console: this.#console.take(this.#chapterStart + stop.time) };
    });
    return { stops, outcome: this.#outcome };
  }

  /** Adds a line to the console. Call this while the student's code logs it. */
  logLine(text: string): void {
    const at = this.supervisor.findLine(new Error());
    this.#console.add(text, { time: this.now, process: this.#process, at });
  }

  /** Records what has happened, unless an error of the student's code has cut the wait for it short. */
  settle(outcome: Outcome): void {
    if (!this.supervisor.problem) this.#outcome = outcome;
  }

  /** Runs commands. The next stop shows them, with their output. */
  async type(...lines: string[]): Promise<void> {
    this.print(await this.tour.session.play(lines));
  }

  /** Adds a command's output to the next stop. */
  print(output: string): void {
    this.#printed += output;
  }

  /** Lets time pass until the condition holds, the student's code fails, or this many seconds are over. */
  async pass(seconds: number, hasHappened = (): unknown => false): Promise<void> {
    const end = this.now + seconds * 1_000;
    while (!hasHappened() && !this.supervisor.problem && this.now < end)
      await this.tour.session.tick(10);
  }

  /** @param missed says what did not happen, if the time runs out */
  async expect(seconds: number, hasHappened: () => unknown, missed: Text): Promise<void> {
    await this.pass(seconds, hasHappened);
    this.check(hasHappened(), missed);
  }

  /** Ends the chapter if the event that the next stop describes has not happened, or the student's code has failed. */
  check(hasHappened: unknown, missed: Text): void {
    if (!hasHappened || this.supervisor.problem) throw new Missed(missed);
  }

  /** The decisions of a part in a span of time, by default since the latest stop. */
  decisionsOf(part: Stop["part"], from = this.#lastStop, to = this.now): LoggedDecision[] {
    const entries = this.#log?.entries ?? [];
    return entries.filter((one) => one.part === part && one.time >= from && one.time <= to);
  }

  addStop({ decisions = [], view, marks, time = this.now, isFault, ...stop }: StopPlan): void {
    const places = this.draw({ ...view, place: stop.place }, isFault);
    this.#lastStop = time;
    this.#stops.push({
      ...stop,
      time: time - this.#chapterStart,
      places: { ...places, ...marks },
      decisions,
      transcript: this.#printed || undefined,
    });
    this.#printed = "";
  }

  /** Takes back the latest stop, whose claim has turned out to be false. */
  retractStop(): void {
    this.#stops.pop();
  }

  /** Draws the cluster, by default as it is now. The page draws the admission chain in place of the API server's checks. */
  draw(view: Partial<View> & Pick<View, "place">, isFault = false): Stop["places"] {
    if (!this.#tour) return {};
    const places = pictureOf(this.#tour, { step: "packet", revision: Infinity, ...view });
    const drawn = {
      ...places,
      api: { ...places.api, items: [] },
      etcd: this.#drawEtcd(places.etcd),
    };
    return isFault ? { ...drawn, [view.place]: { ...drawn[view.place], tone: "fail" } } : drawn;
  }

  #drawEtcd({ items = [], ...state }: FullState): FullState {
    const { cluster } = this.live;
    const leader = etcdLeader(cluster);
    const members = cluster.etcdMembers.map((name): Item => {
      const tone = !memberStatus(cluster, name) ? "fail" : name === leader ? "ok" : undefined;
      return { id: `member:${name}`, label: name, tone };
    });
    const note = leader
      ? say(`${leader} leads`, `Leader 是 ${leader}`)
      : say("no leader", "没有 Leader");
    return { ...state, note, items: [...members, ...items] };
  }
}
