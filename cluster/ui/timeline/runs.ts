import { Store } from "@/lib/browser/store";
import type { Recording } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import type { Request } from "@/cluster/session/worker/protocol";
import { endOfMission } from "@/cluster/session/timeline/run-summary";
import { recordingUntil, type Moment } from "@/cluster/session/timeline/history";
import type { Files } from "../store/kept-files";
import type { ClusterServices, Compiled } from "../store/services";
import type { ConsoleStore } from "../store/store";
import { Advisor, type Advice } from "./advisor";
import { Branches, type Branch } from "./branches";
import { hasCaughtUp, RunCopy } from "./run-copy";

export interface RunServices extends Pick<ClusterServices, "openSandbox"> {
  /** Needed where branches are saved, to compile the parts that they have run. */
  readonly compile?: (sources: SourceFiles) => Promise<Compiled>;
}

export interface RunsState {
  readonly branches: readonly Branch[];
  /** Undefined while the original is on the page. */
  readonly shown?: Branch | undefined;
  /** The moment of the shown run that the student is looking back at. */
  readonly moment?: Moment | undefined;
  /** The files of that moment, with the student's edits for a branch. Undefined until the run has been replayed up to it. */
  readonly files?: Files | undefined;
  /** The branch that is beside the original in the comparison. */
  readonly compared?: Branch | undefined;
  readonly advice?: Advice | undefined;
  readonly problem?: "full" | Error | undefined;
}

/** For how many real ms a moment stays selected before a cluster is replayed up to it. */
const settleTime = 250;
/** A larger cluster takes too much memory to be replayed before anybody has asked for that. */
export const mostUnaskedNodes = 100;

const presentView = {
  moment: undefined,
  files: undefined,
  compared: undefined,
  problem: undefined,
};

/** An original run and its branches. It decides which of them the page shows, and at which moment. */
export class Runs extends Store<RunsState> {
  readonly original: ConsoleStore;
  readonly #services: RunServices;
  readonly #locale: Locale;
  #branches: Branches;
  #advisor: Advisor | undefined;
  /** A cluster that is replayed up to the selected moment while the student types. */
  #preparedCopy: RunCopy | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether the clock was paused before looking back or comparing paused it. */
  #wasPaused: boolean | undefined;
  /** The commands that wait for `holdCommands` to end. */
  #heldRequests: Request[] | undefined;

  constructor(original: ConsoleStore, services: RunServices, locale: Locale) {
    super({ branches: [] });
    this.original = original;
    this.#services = services;
    this.#locale = locale;
    this.#branches = this.#loadBranches();
  }

  /** The run that the terminal belongs to. */
  get store(): ConsoleStore {
    return this.state().shown?.copy ?? this.original;
  }

  /** Follows the original. Returns a function that stops all other clusters. */
  start(): () => void {
    let { boots } = this.original.state();
    this.#intercept(this.original);
    this.#reset();
    const unsubscribe = this.original.subscribe(() => {
      const state = this.original.state();
      if (state.boots === boots) return this.#handleChange();
      boots = state.boots;
      this.#reset();
    });
    return () => {
      unsubscribe();
      this.original.divert = this.original.standIn = undefined;
      this.#reset();
    };
  }

  /** Keeps typed commands back while the page is on its way to a moment. Returns a function that runs them. */
  holdCommands(): () => void {
    const held: Request[] = (this.#heldRequests = []);
    return () => {
      this.#heldRequests = undefined;
      for (const request of held) this.store.send(request);
    };
  }

  /** Shows the cluster as it was, if the site's policy allows it. */
  lookAt(moment: Moment): void {
    const { store } = this;
    if (moment === this.state().moment || !hasCaughtUp(store)) return;
    this.original.gate.request(() => {
      if (store !== this.store || !store.state().past.moments.includes(moment)) return;
      this.#pause();
      this.#dropPrepared();
      if (store.state().bootConfig.nodes <= mostUnaskedNodes)
        this.#timer = setTimeout(() => this.prepare(), settleTime);
      this.#set({ moment, files: undefined, problem: undefined });
    });
  }

  /** Replays the run up to the selected moment, unless that has begun already. Undefined in the present. */
  prepare(): RunCopy | undefined {
    const { moment } = this.state();
    if (!moment || this.#preparedCopy) return this.#preparedCopy;
    clearTimeout(this.#timer);
    const copy = (this.#preparedCopy = this.#copyUntil(moment));
    copy.afterReplay(() => copy === this.#preparedCopy && this.#set({ files: copy.state().files }));
    return copy;
  }

  /** An edit of an earlier moment's files waits for a branch, and leaves the shown run as it is. */
  saveFiles(changed: Files): void {
    const { moment, files } = this.state();
    if (!moment) this.store.saveFiles(changed);
    else if (files) this.#set({ files: { ...files, ...changed } });
  }

  backToNow(): void {
    this.#dropPrepared();
    this.#set(presentView);
    const isPaused = this.#wasPaused;
    this.#wasPaused = undefined;
    if (isPaused !== undefined) this.store.setPace({ isPaused });
  }

  /** Puts a branch on the page, or the original. The clock of every other run stands still. */
  show(branch: Branch | undefined): void {
    if (branch) this.#open(branch, () => this.#switchTo(branch));
    else this.#switchTo(undefined);
  }

  /** Opens the comparison of a branch with the original, or closes it. */
  compare(branch: Branch | undefined): void {
    if (!branch) return this.backToNow();
    this.#open(branch, () => {
      this.backToNow();
      this.#pause();
      this.#set({ compared: branch });
    });
  }

  remove(branch: Branch): void {
    if (branch === this.state().shown) this.#switchTo(undefined);
    this.#branches.remove(branch);
    this.#set({ problem: undefined });
  }

  /** Compares the original with the run that lacks the command which made it worse. */
  followAdvice(): void {
    const { advice } = this.state();
    if (typeof advice !== "object") return;
    const { line: without, at: from, recording } = advice;
    const known = this.#branches.all.find(
      ({ saved }) => saved.without === without && saved.from === from,
    );
    if (known) return this.compare(known);
    if (this.#branches.isFull) return this.#set({ problem: "full" });
    const copy =
      this.#advisor?.takeCopy() ?? this.#createCopy({ ...this.original.compiled, recording });
    this.compare(this.#branches.add(copy, { from, without, recording }));
  }

  #reset(): void {
    const isPaused = this.#wasPaused ?? this.store.state().isPaused;
    this.#wasPaused = undefined;
    this.#dropPrepared();
    this.#advisor?.close();
    this.#advisor = undefined;
    this.#branches.closeAll();
    this.#branches = this.#loadBranches();
    this.setState({ branches: this.#branches.all });
    if (isPaused !== this.original.state().isPaused) this.original.setPace({ isPaused });
  }

  #loadBranches(): Branches {
    return new Branches(this.original, {
      copy: (run) => this.#createCopy(run),
      compile: this.#services.compile ?? (async () => this.original.compiled),
      onChange: () => {
        this.#set({});
        this.#handleChange();
      },
    });
  }

  /** Reacts to a change in any of the clusters. */
  #handleChange(): void {
    // The toolbar's Resume button means the present.
    if (this.state().moment && !this.store.state().isPaused) {
      this.#wasPaused = undefined;
      this.backToNow();
    }
    const { past, status, access } = this.original.state();
    const isOver = hasCaughtUp(this.original) && (status?.grade?.verdict ?? "open") !== "open";
    if (this.#advisor || !isOver || access.disclosure !== "open" || !endOfMission(past)) return;
    const copy = (recording: Recording): RunCopy =>
      this.#createCopy({ ...this.original.compiled, recording });
    this.#advisor = new Advisor(past, copy, () => this.#set({}));
    this.#set({});
  }

  /** Routes a cluster's requests and `why` questions through this class, which knows the selected moment. */
  #intercept(store: ConsoleStore): void {
    store.divert = (request) => this.#divert(store, request);
    store.standIn = () => (store === this.store ? this.#clusterAtMoment() : undefined);
  }

  /** While the student looks back, `why` asks a cluster that has been replayed up to that moment. */
  #clusterAtMoment(): Promise<RunCopy | undefined> | undefined {
    const copy = this.prepare();
    return copy?.caughtUp.then((isThere) => (isThere ? copy : undefined));
  }

  /** While the student looks back, a command starts a branch, Ctrl+C does nothing, and any other control returns to the present. */
  #divert(from: ConsoleStore, request: Request): boolean {
    if (this.#heldRequests && request.type === "run") {
      this.#heldRequests.push(request);
      return true;
    }
    const { moment } = this.state();
    // A save that arrives here comes from another tab, and belongs to the present.
    if (!moment || from !== this.store || request.type === "save") return false;
    if (request.type === "interrupt") return true;
    if (request.type !== "run" && request.type !== "aside") {
      this.backToNow();
      return false;
    }
    if (request.type === "run" && request.lines.join("").trim() === "") return true;
    if (this.#branches.isFull) this.#set({ problem: "full" });
    else this.#startBranch(moment, request);
    return true;
  }

  #startBranch(moment: Moment, request: Extract<Request, { type: "run" | "aside" }>): void {
    const { past } = this.store.state();
    const { files } = this.state();
    const copy = this.#preparedCopy ?? this.#copyUntil(moment);
    this.#preparedCopy = undefined;
    const recording = recordingUntil(past, moment)!;
    this.#switchTo(this.#branches.add(copy, { from: moment.at, recording }));
    copy.setPace({ isPaused: false });
    copy.afterReplay(() => {
      // The student may have corrected a manifest for this very branch.
      if (files) copy.saveFiles(files);
      if (request.type === "aside") return copy.send(request);
      if (moment.isBusy) copy.interrupt();
      copy.run(request.lines);
    });
  }

  #open(branch: Branch, onOpened: () => void): void {
    const branches = this.#branches;
    const { shown } = this.state();
    this.original.gate.request(() => {
      // Opening the shown branch first keeps it from being closed to make room.
      void Promise.resolve(shown && shown !== branch && branches.open(shown))
        .then(() => branches.open(branch))
        .then(
          () => branches === this.#branches && branch.copy && onOpened(),
          (problem: Error) => this.#set({ problem }),
        );
    });
  }

  #switchTo(branch: Branch | undefined): void {
    const before = this.store;
    const { shown } = this.state();
    if (!branch && !shown) return this.backToNow();
    const pace = {
      speed: before.state().speed,
      isPaused: this.#wasPaused ?? before.state().isPaused,
    };
    this.#wasPaused = undefined;
    this.#dropPrepared();
    this.#set({ ...presentView, shown: branch });
    before.setPace({ isPaused: true });
    if (shown) this.#branches.save(shown);
    const { store } = this;
    store.setPace(pace);
    store.transcript.add(["clear", "greeting", ...store.state().past.output]);
  }

  #pause(): void {
    this.#wasPaused ??= this.store.state().isPaused;
    this.store.setPace({ isPaused: true });
  }

  #createCopy(run: Compiled & { readonly recording: Recording }): RunCopy {
    const copy = new RunCopy(this.original, this.#services.openSandbox, this.#locale, run);
    this.#intercept(copy);
    return copy;
  }

  #copyUntil(moment: Moment): RunCopy {
    const { store } = this;
    return this.#createCopy({
      ...store.compiled,
      recording: recordingUntil(store.state().past, moment)!,
    });
  }

  #dropPrepared(): void {
    clearTimeout(this.#timer);
    this.#preparedCopy?.close();
    this.#preparedCopy = undefined;
  }

  #set(change: Partial<RunsState>): void {
    this.setState({
      ...this.state(),
      ...change,
      branches: this.#branches.all,
      advice: this.#advisor?.advice,
    });
  }
}
