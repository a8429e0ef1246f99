import { Store } from "@/lib/browser/store";
import { getBehaviorVersion } from "@/cluster/basics/old-behaviors";
import { hasBug } from "@/lib/contract/mission";
import type { CommandOutput } from "@/lib/contract/mission-diagnosis";
import { variantOf } from "@/lib/contract/mission-variant";
import { isTooLong, type ComponentOverrides, type Recording } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import type { AttemptNotes } from "@/lib/contract/saved-attempt";
import type { Text } from "@/lib/contract/text";
import { freeBackupName, type WorkItems } from "@/lib/contract/work-items";
import type { Locale } from "@/lib/i18n/locales";
import type { Trace } from "@/lib/sim";
import type { Replacements } from "@/cluster/live/linker/link";
import type { Answer, Request, BootConfig } from "@/cluster/session/worker/protocol";
import { swappableParts } from "@/cluster/live/swappable-parts";
import { sourcesOf, submissionOf } from "@/cluster/missions/submission";
import { extendHistory, noPast } from "@/cluster/session/timeline/history";
import type { EditorText } from "@/cluster/tools/kubectl/command";
import type { Question, WhyResult } from "@/cluster/tools/why/explanation";
import { questionLine } from "@/cluster/tools/why/words";
import { consoleWords } from "../common/words";
import { looksSame } from "./looks-same";
import { commandsOf, sameInputs } from "./recordings";
import { DisclosureGate } from "./gate";
import { WhyTrail } from "./trail";
import { CommandQueue } from "./command-queue";
import { Connection, type Tick } from "./connection";
import { changedFrom, omitFiles, saveBetween, type Files } from "./kept-files";
import { listOwnFiles } from "./partial-solution-files";
import {
  choiceAtEnd,
  getComponentOverrides,
  preferOwn,
  revisionOf,
  type PartChoice,
} from "./part-choice";
import type { ClusterServices, Compiled, OwnParts, ResumedAttempt, Sandbox } from "./services";
import { initialState, noNotes, type ConsoleState } from "./state";
import { TerminalFiles } from "./terminal-files";
import { OutputBuffer } from "./output-buffer";

/** The page's side of the cluster: it passes the student's inputs to the sandbox, and holds the state that the panels draw. */
export class ConsoleStore extends Store<ConsoleState> {
  /** The commands that the student has run, oldest first. */
  readonly history: string[] = [];
  readonly queue = new CommandQueue();
  readonly transcript: OutputBuffer;
  /** Guards the tools that would give an incident away. */
  readonly gate: DisclosureGate;
  /** The pages of the picture of `why`. */
  readonly trail: WhyTrail = new WhyTrail((question) => this.why(question));
  /** Returns the cluster that answers `why` in place of this one, if there is such a cluster. */
  standIn: (() => Promise<ConsoleStore | undefined> | undefined) | undefined;
  /** Gets each request first, and returns true if this cluster is not to get it. */
  divert: ((request: Request) => boolean) | undefined;
  /** The text in the editor of `kubectl edit`, while it has changes that kubectl has not received. */
  unsavedEdit: { readonly name: string; readonly text: string } | undefined;
  readonly #services: ClusterServices;
  readonly #locale: Locale;
  readonly #files: TerminalFiles;
  #connection: Connection | undefined;
  #hasAskedForParts = false;
  /** The texts that this attempt has deployed, or was resumed with. */
  #revisions: Compiled = { own: {}, files: {} };
  #resumed: ResumedAttempt | undefined;
  /** The parts that the student has switched on this page. */
  #chosenSources: PartChoice["sources"] = {};
  /** Set when the mission has been completed. */
  #finishedRecording: Recording | undefined;
  /** The notes at that time. */
  #finishedNotes = noNotes;
  /** The last command that the shell started. */
  #runningCommand = "";
  /** Nothing has been sent to this cluster yet, so it can boot again when the student's parts arrive. */
  #isUntouched = true;
  /** Scripts expect the original manifests, so edited ones are sent afterward. */
  #isPlayingScript = false;
  /** See `AttemptNotes.lastChange`. It belongs to the state's recording. */
  #lastChange: number | undefined;
  #hold: Promise<void> | undefined;

  constructor(services: ClusterServices, locale: Locale) {
    super(initialState);
    this.#services = services;
    this.#locale = locale;
    this.#files = new TerminalFiles(services.isAssigned ? undefined : services.items);
    this.transcript = new OutputBuffer(services.isExam || services.repeatsOutput);
    this.gate = new DisclosureGate(services, locale, (access) => {
      const { disclosure } = access;
      if (disclosure !== this.state().access.disclosure)
        void this.#call({ type: "disclose", disclosure });
      this.#set({ access });
    });
  }

  get isExam(): boolean {
    return this.#services.isExam ?? false;
  }

  get items(): WorkItems | undefined {
    return this.#services.items;
  }

  readonly openSandbox = (): Sandbox => this.#services.openSandbox();

  /** Boots the references right away, and switches to the student's parts once they are compiled. Returns a function that stops it. */
  start(bootConfig: BootConfig, resumed?: ResumedAttempt): () => void {
    // A new run may start with the student's files, so it waits for them.
    const { boots } = this.state();
    const unwatch = this.#files.watch(() =>
      this.state().boots === boots ? this.boot(bootConfig, [], resumed) : this.#takeFiles(),
    );
    const hasOwnFiles = resumed && !this.#services.isFreeCluster;
    if (hasOwnFiles || this.#files.isLoaded) this.boot(bootConfig, [], resumed);
    if (!this.#hasAskedForParts) {
      void this.#services
        .ownParts(swappableParts.map(({ lab }) => lab))
        .then((parts) => this.#takeOwnParts(parts));
    }
    this.#hasAskedForParts = true;
    return () => {
      unwatch();
      this.#connection?.close();
    };
  }

  /** Starts over with an empty cluster. @param script commands to play once it is up */
  boot(bootConfig: BootConfig, script: readonly string[] = [], resumed?: ResumedAttempt): void {
    const { repository, hasTimeline, isFreeCluster, isCopy = false } = this.#services;
    const hasScript = script.length > 0;
    // The free cluster records a script like typed commands, so that it can be resumed.
    const isReplay = hasScript && !isFreeCluster;

    if (!resumed && !isReplay) repository?.startOver();
    this.#connection?.close();
    const variant = bootConfig.mission && variantOf(bootConfig.mission, bootConfig.seed);
    const isSameVariant =
      variant?.id === this.state().variant?.id && bootConfig.seed === this.state().bootConfig.seed;
    this.gate.begin(bootConfig.mission, isSameVariant);
    const connection = (this.#connection = new Connection(this.#services.openSandbox(), (failure) =>
      this.#set({ failure }),
    ));
    this.#files.begin(variant, !resumed, isCopy);

    this.#revisions = resumed ?? { own: {}, files: {} };
    this.#resumed = resumed;
    this.#lastChange = resumed?.notes?.lastChange;
    this.#finishedRecording = undefined;
    this.#isPlayingScript = hasScript;
    this.#isUntouched = !hasScript && !resumed;

    this.#set({
      bootConfig,
      variant,
      deployed: {},
      ...(isFreeCluster && { sources: preferOwn(this.state().parts, this.#chosenSources) }),
      ...(resumed && choiceAtEnd(resumed.recording, isBugHunt(bootConfig))),
      notes: { ...this.state().notes, branches: undefined },
      ...((resumed || !isSameVariant) && {
        notes: resumed?.notes ?? noNotes,
        visit: this.state().visit + 1,
      }),
      recording: resumed?.recording,
      files: this.#files.read(),
      hasReadFiles: true,
      status: undefined,
      answered: undefined,
      failure: undefined,
      verification: undefined,
      isOutdated: false,
      isReplay,
      isCopy,
      boots: this.state().boots + 1,
      past: noPast,
    });
    this.trail.close();
    this.transcript.begin(Boolean(resumed));

    const { lineup = this.#getComponentOverrides(), locale = this.#locale } =
      resumed?.recording ?? {};
    const reportsProgress = repository !== undefined && !isReplay;
    const { own } = this.compiled;
    void connection.call({
      type: "boot",
      bootConfig,
      own,
      lineup,
      locale,
      behaviorVersion: resumed && getBehaviorVersion(resumed.recording),
      reportsProgress,
      hasColors: true,
      hasTimeline,
    });
    void connection.call({ type: "disclose", disclosure: this.gate.disclosure });

    if (resumed) {
      this.#resume(resumed);
    } else if (isReplay) {
      connection.send({ type: "script", lines: script });
    } else if (hasScript) {
      connection.send({ type: "run", lines: script, isFast: true });
    } else {
      connection.send({
        type: "save",
        files: changedFrom(this.#files.shipped, this.state().files),
      });
    }
    void connection.keepTicking(
      () => (this.state().isPaused ? 0 : this.state().speed),
      (tick) => this.#takeTick(tick, connection),
    );
  }

  choose(sources: PartChoice["sources"]): void {
    this.#chosenSources = { ...this.#chosenSources, ...sources };
    this.#set({ sources: { ...this.state().sources, ...sources } });
    if (this.#connection?.isOpen)
      this.send({ type: "switch", lineup: this.#getComponentOverrides() });
    else this.boot(this.state().bootConfig);
  }

  /**
   * Restarts a part with the student's edit of its source.
   * @param failedTest the title of a test of its lab that it fails
   */
  deploy(lab: string, files: SourceFiles, modules: Replacements[string], failedTest?: Text): void {
    const name = revisionOf(lab, files, this.#revisions.files);
    const own = { ...this.#revisions.own, [name]: modules };
    this.#revisions = { own, files: { ...this.#revisions.files, [name]: files } };
    const { deployed, failedTests: { [name]: _earlier, ...others } = {} } = this.state();
    this.#set({
      deployed: { ...deployed, [lab]: name },
      failedTests: { ...others, ...(failedTest && { [name]: failedTest }) },
    });
    void this.#call({ type: "own", own });
    this.choose({});
  }

  /** Undefined while the part runs the code that the mission began with. */
  deployedFiles(lab: string): SourceFiles | undefined {
    return this.#revisions.files[this.state().deployed[lab] ?? ""];
  }

  /** Whether the student has code for a part that is missing from the resumed run. */
  hasNewerCode(lab: string): boolean {
    const { parts, sources } = this.state();
    const current = parts?.files[lab];
    if (!this.#resumed || !current || (this.#chosenSources[lab] ?? "mine") !== "mine") return false;
    const recorded = this.#resumed.files[lab];
    if (!recorded) return sources[lab] === "reference";
    return listOwnFiles(current).some((path) => current[path] !== recorded[path]);
  }

  setPace(pace: Partial<Pick<ConsoleState, "speed" | "isPaused">>): void {
    this.#set(pace);
  }

  /** Saves the notes with the attempt, of which a complete one takes only its branches. */
  note(change: Partial<AttemptNotes>): void {
    this.#set({ notes: { ...this.state().notes, ...change } });
    const { recording, status } = this.state();
    if (status?.resuming === undefined && (!this.#finishedRecording || change.branches))
      void this.#saveAttempt(recording);
  }

  send(request: Request): void {
    if (this.divert?.(request)) return;
    this.#isUntouched = false;
    if (request.type === "edit" && request.text !== undefined) this.unsavedEdit = undefined;
    this.#connection?.send(request);
  }

  /** Keeps typed commands back during a check, after which another cluster may take this one's place. */
  holdCommands(check: Promise<void>): void {
    this.#hold ??= check.finally(() => (this.#hold = undefined));
  }

  /** Runs commands as if they were typed. While another one runs, they wait. */
  run(lines: readonly string[]): void {
    if (this.#hold) return void this.#hold.then(() => this.run(lines));
    const isReady = this.#connection?.isOpen && !this.#files.isReplaying;
    if (!isReady && !this.state().failure) {
      for (const line of lines) this.queue.add(line);
      return;
    }
    this.#addToHistory(lines);
    this.#set({ answered: undefined });
    this.send({ type: "run", lines, isFast: false });
  }

  /** Ctrl+C. @param typed the line that is abandoned */
  interrupt(typed = ""): void {
    if (this.#hold) return void this.#hold.then(() => this.interrupt(typed));
    if (this.divert?.({ type: "interrupt" })) return;
    this.queue.clear();
    this.#interrupt(typed);
  }

  noteEdit(draft: EditorText, text: string): void {
    this.unsavedEdit = text === draft.text ? undefined : { name: draft.name, text };
  }

  saveFiles(changed: Files): void {
    this.#files.save(changed);
    this.#takeFiles();
  }

  /** Has the server replay the mission that was completed. */
  verify(): void {
    const recording = this.#finishedRecording;
    const { mission } = this.state().bootConfig;
    if (!recording || !mission) return;
    this.#set({ verification: { state: "sending" } });
    const files = submissionOf(recording, this.compiled.files);
    this.#services.verify(mission.id, files, (verification) => {
      if (this.#finishedRecording === recording) this.#set({ verification });
    });
  }

  async complete(line: string): Promise<readonly string[]> {
    return (await this.#call({ type: "complete", line })).completions ?? [];
  }

  /** Undefined if the cluster has stopped. To ask the student first in a mission, call it inside `gate.request`. */
  async why(question: Question): Promise<WhyResult | undefined> {
    const other = this.standIn?.();
    if (other) return (await other)?.why(question);
    return (await this.#call({ type: "why", question })).why;
  }

  /** The output that a diagnosis can point to. */
  async outputs(): Promise<readonly CommandOutput[]> {
    return (await this.#call({ type: "outputs" })).outputs ?? [];
  }

  async trace(): Promise<Trace | undefined> {
    return (await this.#call({ type: "trace" })).trace;
  }

  #resume({ recording, moment }: ResumedAttempt): void {
    this.history.length = 0;
    this.#addToHistory(commandsOf(recording));
    void this.#call({ type: "resume", recording, moment }).then(({ kitVersion }) => {
      if (kitVersion === undefined) return;
      const isSameMission = recording.missionVersion === this.state().bootConfig.mission?.version;
      this.#set({ isOutdated: kitVersion !== recording.kitVersion || !isSameMission });
    });
  }

  #addToHistory(lines: readonly string[]): void {
    for (const line of lines) if (line && line !== this.history.at(-1)) this.history.push(line);
  }

  #interrupt(typed = ""): void {
    this.transcript.add([{ kind: typed ? "command" : "text", text: `${typed}^C\n` }]);
    this.send({ type: "interrupt" });
  }

  #takeOwnParts(parts: OwnParts): void {
    this.#set({ parts, sources: { ...preferOwn(parts, {}), ...this.state().sources } });
    const hasOwn = Object.keys(parts.own).length > 0;
    const { bootConfig } = this.state();
    if (!hasOwn || !this.#connection?.isOpen || isBugHunt(bootConfig)) return;
    if (this.#isUntouched) return this.boot(bootConfig);
    void this.#call({ type: "own", own: this.compiled.own });
    if (!this.#resumed) this.choose({});
  }

  async #takeTick(tick: Tick, connection: Connection): Promise<void> {
    const { status, output = [], written, removed, recording, progress, news } = tick;
    if (this.#isPlayingScript && !status.isBusy) {
      this.#isPlayingScript = false;
      void this.#call({ type: "save", files: this.state().files });
    }
    if (this.#files.isReplaying) this.#takeReplayedFiles(tick);
    else if (written ?? removed) {
      if (written) this.#files.save(written);
      if (removed) this.#files.remove(removed);
      this.#takeFiles(written, removed);
    }
    if (recording && !this.state().isReplay && !this.state().isCopy) this.#finish(recording);
    if (progress) this.#lastChange = tick.lastChange;
    // A command's output appears only once the command has been saved.
    if (!this.state().isReplay) await this.#saveAttempt(recording ?? progress);
    if (connection !== this.#connection) return;
    this.transcript.add(output);
    if (!status.isBooting && status.draft?.name !== this.unsavedEdit?.name) this.#keepUnsavedEdit();
    if (news && this.#services.hasTimeline) {
      const past = extendHistory(this.state().past, { ...news, output });
      if (past !== this.state().past) this.#set({ past });
    }
    this.#runningCommand =
      output.findLast(({ kind }) => kind === "command")?.text ?? this.#runningCommand;
    if (tick.asked) this.#takeQuestion(tick.asked);
    const queuedInput = this.queue.next(status, this.#runningCommand);
    if (queuedInput?.type === "run") this.run([queuedInput.line]);
    else if (queuedInput?.type === "interrupt") this.#interrupt();
    else if (queuedInput) this.send(queuedInput);
    if (!looksSame(status, this.state().status)) this.#set({ status });
  }

  /** The editor has closed, by its Cancel button or by Ctrl+C, so its text becomes a file. */
  #keepUnsavedEdit(): void {
    if (!this.unsavedEdit) return;
    const name = freeBackupName("kubectl-edit.yaml", this.state().files);
    this.saveFiles({ [name]: this.unsavedEdit.text });
    this.unsavedEdit = undefined;
    this.transcript.add([
      { kind: "text", text: `${consoleWords[this.#locale].editor.kept(name)}\n` },
    ]);
  }

  #takeReplayedFiles({ status, written, removed }: Tick): void {
    this.#files.noteReplayed(written, removed);
    if (status.resuming !== undefined) return;
    const replayed = this.#files.endReplay();
    const files = this.#files.read();
    const save = saveBetween(replayed, files);
    this.#set({ files });
    if (save) this.send(save);
  }

  /** If the policy refused a `why`, the student is asked, and the command runs again once it is allowed. */
  #takeQuestion({ question, result }: NonNullable<Answer["asked"]>): void {
    if (!result.refusal) this.#set({ answered: { question, result } });
    else if (result.refusal !== "unanswerable")
      this.gate.request(() => this.run([questionLine(question)]));
  }

  /** Records a completed mission, and starts its verification or says why it hasn't started. */
  #finish(recording: Recording): void {
    const { id } = this.state().bootConfig.mission ?? {};
    if (id === undefined) return;
    const services = this.#services;
    this.#finishedRecording = recording;
    this.#finishedNotes = this.state().notes;
    services.missionPassed(id);
    // A request that the student has left unconfirmed must not take effect now.
    this.gate.dismiss();
    void this.gate.notePass();
    if (services.isAssigned) return;
    if (isTooLong(recording)) this.#set({ verification: { state: "too-long" } });
    // A guest's code stays in the browser until they ask.
    else if (services.isGuest())
      this.#set({ verification: { state: "refused", problem: "sign-in" } });
    else if (!this.#resumed?.isFinished) this.verify();
    else if (!services.isVerified(id)) this.#set({ verification: { state: "unsent" } });
  }

  /** Hands the recording to the repository, with its sources and notes. */
  async #saveAttempt(recording: Recording | undefined): Promise<void> {
    if (!recording) return;
    const { recording: before, notes: latest } = this.state();
    const isFinished = recording === this.#finishedRecording;
    const notes = isFinished ? { ...this.#finishedNotes, branches: latest.branches } : latest;
    const sources = sourcesOf(recording, this.compiled.files);
    const { nodes } = this.state().bootConfig;
    const ofCluster = this.#services.isFreeCluster && { nodes, lastChange: this.#lastChange };
    const work = { recording, sources, isFinished, notes: { ...notes, ...ofCluster } };
    const saving = this.#services.repository?.record(work);
    this.#set({ recording });
    if (before && sameInputs(before, recording) && !isFinished) return;
    await saving;
    this.#set({ changes: this.state().changes + 1 });
  }

  /** Shows the files, and sends their changes to the sandbox, apart from those that it has made itself. */
  #takeFiles(written: Files = {}, removed: readonly string[] = []): void {
    const files = this.#files.read();
    const save = saveBetween(omitFiles({ ...this.state().files, ...written }, removed), files);
    this.#set({ files, unsaved: this.#files.unsaved });
    if (save && !this.#isPlayingScript && !this.#files.isReplaying) this.send(save);
  }

  async #call(request: Request): Promise<Answer> {
    return (await this.#connection?.call(request)) ?? {};
  }

  /** A recording names one text for each part, so a resumed attempt keeps the text that it began with. */
  get compiled(): Compiled {
    const { own, files } = this.state().parts ?? {};
    return {
      own: { ...own, ...this.#revisions.own },
      files: { ...files, ...this.#revisions.files },
    };
  }

  #getComponentOverrides(): ComponentOverrides {
    return getComponentOverrides(this.state(), this.compiled, isBugHunt(this.state().bootConfig));
  }

  #set(change: Partial<ConsoleState>): void {
    this.setState({ ...this.state(), ...change });
  }
}

const isBugHunt = ({ mission }: BootConfig): boolean => mission !== undefined && hasBug(mission);

export interface PanelProps {
  readonly store: ConsoleStore;
  readonly state: ConsoleState;
  readonly locale: Locale;
}
