import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { raftIds, type Module } from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { snapshotOf } from "@/cluster/live/snapshot";
import type { Session } from "../session";
import type { Activity, Decision, Entry, ObservedFile, OwnLogLine } from "./activity";
import { EntryList } from "./entry-list";
import { ObjectTracker } from "./objects";
import { draw, markAsWrong, type Drawing, type Marks } from "./picture";
import type { Finding, Probe } from "./probe";
import { probes } from "./probes";
import { informerNode } from "./probes/informer";

const longestLine = 1_500;
const mostCommands = 4;
const readCommand = /^(kubectl (get|describe|events)|etcdctl endpoint|crictl ps)\b/;

/** Records what one file does in a cluster. The run is the same with and without it. */
export class ActivityRecorder {
  readonly #lab: string;
  /** The file's name without its extension. */
  readonly #module: string;
  readonly #probe: Probe;
  readonly #objects: readonly ObjectTracker[];
  #decisions = new EntryList<Omit<Decision, keyof Entry>>();
  #lines = new EntryList<Omit<OwnLogLine, keyof Entry>>();
  #live: LiveCluster | undefined;
  /** The code that made the recorded entries. It is undefined for the reference. */
  #code: Module["code"] | undefined;
  #unlistedCommands: readonly string[] = [];
  #commandCount = 0;
  /** Reading the objects calls the student's MVCC store, but those calls are not the cluster's. */
  #isReading = false;

  constructor({ lab, file }: ObservedFile) {
    const name = file ? `${lab}/${file}` : lab;
    const probe = probes[name];
    if (!probe) throw new Error(`Add a probe for ${name} to cluster/session/demonstration/probes.`);
    this.#lab = lab;
    this.#module = file?.replace(/\.ts$/, "") ?? "";
    this.#probe = probe;
    this.#objects = probe.objects.map((source) => new ObjectTracker(source));
  }

  /** Returns a cluster bundle in which the file reports to this recorder, also if it is the reference. */
  instrument(bundle: ClusterBundle): ClusterBundle {
    const id = moduleId(this.#lab, this.#module);
    const reference = bundle.table[id];
    if (!reference) return bundle;
    const onLoad: Module["onLoad"] = (exports, replacement, load, entry) => {
      // The Raft log has its own copy of the reference's election, which must not count.
      if (entry === raftIds.log && this.#lab !== "raft-log") return;
      this.#probe.attach?.(exports, {
        report: (finding) => this.#addDecision(finding, replacement),
        now: () => this.#live?.sim.now ?? 0,
        process: () => this.#moment.process,
        followsInformer: (kind) => kind === "Pod" && this.#moment.process === informerNode,
        loadFile: (name) => load(moduleId(this.#lab, name)),
      });
    };
    return { ...bundle, table: { ...bundle.table, [id]: { ...reference, onLoad } } };
  }

  /** @param session a new session on the instrumented cluster bundle */
  follow(session: Session): void {
    this.#live = session.live;
    this.#code = this.#findRunningCode();
    session.onCommand = (line) => {
      // The command may delete an object that the page has not seen yet.
      this.#readObjects();
      // A command that only reads causes nothing once it has ended.
      this.#unlistedCommands = this.#unlistedCommands.filter((one) => !readCommand.test(one));
      if (/^sleep \w+$/.test(line)) return;
      this.#unlistedCommands = [...this.#unlistedCommands, line].slice(-mostCommands);
      this.#commandCount++;
    };
  }

  /** Takes a line from the console, unless its stack shows that another lab logged it. */
  addLine(line: string, stack = ""): void {
    const [, lab = this.#lab, place] = /student\/([\w-]+)\/([\w./-]+:\d+)/.exec(stack) ?? [];
    if (lab !== this.#lab || this.#isReading) return;
    this.#forgetOtherCode();
    const text = line.slice(0, longestLine);
    this.#lines.add({ ...this.#moment, subject: `${place} ${text}`, text }, { text, place });
  }

  read(): Activity {
    this.#forgetOtherCode();
    const objects = this.#readObjects();
    const { picture } = this.#probe;
    return { objects, decisions: this.#decisions.entries, lines: this.#lines.entries, picture };
  }

  #readObjects(): Activity["objects"] {
    const live = this.#live;
    if (!live) return [];
    this.#isReading = true;
    const tables = this.#objects.map((tracker) => tracker.read(live));
    this.#isReading = false;
    return tables;
  }

  get #moment(): { readonly time: number; readonly process: string } {
    const active = this.#live?.recorder.activeProcess ?? "";
    // Pods and firewalls are no processes of the simulation, so their code may run in kubectl's turn.
    const process = active === "kubectl" ? "" : active;
    return { time: this.#live?.sim.now ?? 0, process };
  }

  #addDecision(finding: Finding, replacement: Module | undefined): void {
    this.#forgetOtherCode();
    const { call, en, zh, isYes, violation, subject = `${this.#commandCount} ${en}` } = finding;
    if (this.#commandCount === 0 || this.#isReading || (finding.isRoutine && !violation)) return;
    // A process keeps its old code until it restarts.
    if (replacement?.code !== this.#code) return;
    const drawing = this.#probe.picture && { places: {} };
    const commands = this.#unlistedCommands;
    const details = { call, text: { en, zh }, isYes, violation, commands, drawing };
    const text = en + (violation?.en ?? "");
    const isNew = this.#decisions.add({ ...this.#moment, subject, text }, details);
    if (!isNew) return;
    this.#unlistedCommands = [];
    const marks = violation ? markAsWrong(finding.marks) : finding.marks;
    // The picture waits until the process has acted on the decision.
    if (drawing) void Promise.resolve().then(() => Object.assign(drawing, this.#draw(marks)));
  }

  #draw(marks: Marks | undefined): Drawing | undefined {
    const { picture } = this.#probe;
    if (!picture || !this.#live) return undefined;
    this.#isReading = true;
    const snapshot = snapshotOf(this.#live);
    this.#isReading = false;
    return draw(picture, snapshot, marks);
  }

  /** After the part has been switched, the page would credit the entries to the wrong code. */
  #forgetOtherCode(): void {
    const code = this.#findRunningCode();
    if (code === this.#code) return;
    this.#code = code;
    this.#decisions = new EntryList();
    this.#lines = new EntryList();
  }

  #findRunningCode(): Module["code"] | undefined {
    return this.#live?.replacements[this.#lab]?.find(({ id }) => id === this.#module)?.code;
  }
}
