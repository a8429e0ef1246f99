import type { Text } from "@/lib/contract/text";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { Archive, pathIn, type ObjectSnapshot } from "./archive";
import { assemble } from "./assemble";
import { componentOf, people, type Component, type Topic } from "./components";
import { explainDefaults } from "./diagnose/admission-defaults";
import { explainExchange } from "./diagnose/requests";
import { failedVisitsFrom } from "./diagnose/visits";
import type { Explanation, Step } from "./explanation";
import type { Path } from "./fields";
import type { CauseRecorder } from "@/cluster/live/causes/cause-recorder";
import type {
  Decision,
  Exchange,
  InjectedFault,
  Moment,
  Note,
  Request,
  TrackedObject,
  Version,
} from "@/cluster/live/causes/facts";
import { marksDeletion } from "@/cluster/live/causes/attribution";
import { latestOf } from "@/cluster/live/causes/ledger";
import { say, joinSentences, verbatim } from "./words";
import { causesOfField, causesOfWrite } from "./write-causes";

/** A step while the explanation is being put together. */
export interface PendingStep {
  readonly kind: Step["kind"];
  readonly time: number;
  readonly component?: Component | undefined;
  readonly tracked?: TrackedObject | undefined;
  /** A write gets its text at the end, when all its fields of interest are known. */
  readonly text?: Text;
  readonly version?: Version;
  readonly request?: Request | undefined;
  readonly command?: string | undefined;
  readonly topic?: Topic | undefined;
  readonly reason?: string;
  readonly decision?: Decision | undefined;
  readonly details: Text[];
  readonly fields: Set<string>;
  /** Those of its fields that are known to matter. */
  readonly certainFields: Set<string>;
  readonly causes: Set<PendingStep>;
}

export type Causes = readonly (PendingStep | undefined | false)[];

interface Extras extends Pick<PendingStep, "component" | "decision"> {
  readonly time?: number;
  readonly tracked?: TrackedObject | undefined;
  readonly because?: Causes;
  readonly details?: readonly Text[];
  readonly topic?: Topic;
}

/** A chain that is longer than this is cut, and says so. */
const mostSteps = 60;

/** Collects the steps of one answer. Each method adds a step, and the steps that led to it. */
export class ExplanationBuilder extends Archive {
  readonly live: LiveCluster;
  readonly causes: CauseRecorder;
  /** The moment that findings describe. */
  moment: Moment;
  readonly #bundle: ClusterBundle;
  readonly #steps = new Map<unknown, PendingStep>();
  readonly #followed = new Set<unknown>();
  #isGuessing = false;

  constructor(live: LiveCluster, causes: CauseRecorder, bundle: ClusterBundle, namespace: string) {
    super(causes.ledger, namespace);
    this.live = live;
    this.causes = causes;
    this.#bundle = bundle;
    this.moment = causes.moment;
  }

  /** Diagnoses the cluster as it was at an earlier moment. A request may have failed for a reason that has been fixed since. */
  during(moment: Moment, diagnose: () => Causes | undefined): Causes | undefined {
    if (moment.revision < this.ledger.horizon) {
      const text = say(
        "The cluster's state at that time has been dropped to save memory.",
        "为了节省内存，集群当时的状态已被丢弃。",
      );
      return [this.unknown(text, moment.time)];
    }
    const present = { moment: this.moment, revision: this.revision };
    [this.moment, this.revision] = [moment, moment.revision];
    const found = diagnose();
    [this.moment, this.revision] = [present.moment, present.revision];
    return found;
  }

  /** Follows fields that may have nothing to do with the answer, such as a program's inputs. */
  guess(find: () => Causes): Causes {
    const wasGuessing = this.#isGuessing;
    this.#isGuessing = true;
    const found = find();
    this.#isGuessing = wasGuessing;
    return found;
  }

  /** A write without its causes. */
  bareWrite(version: Version): PendingStep {
    const request = this.writer(version);
    const { time, tracked } = version;
    const component = request && componentOf(request);
    const command = request?.origin?.command;
    return this.#add(version, {
      kind: "write",
      time,
      tracked,
      version,
      request,
      component,
      command,
    });
  }

  /** @param version undefined if it has been dropped */
  write(version: Version | undefined, tracked: TrackedObject): PendingStep {
    if (!version) return this.#dropped(tracked);
    return this.#follow(version, "", (request) => causesOfWrite(this, version, request));
  }

  /** The write that gave a field its value, followed back to where that value came from. */
  field(
    { version, tracked }: Pick<ObjectSnapshot, "version" | "tracked">,
    field: string | Path,
  ): PendingStep {
    const path = pathIn(field);
    const setter = this.setter(version, path);
    if (!setter) return this.#dropped(tracked);
    const defaults = explainDefaults(this, setter, path.join(""));
    const write = this.link(this.bareWrite(setter), defaults);
    // The writer had no part in a single value that admission supplied.
    if (defaults.length > 0 && typeof this.value(setter, path) === "string") return write;
    const { fields, certainFields } = write;
    fields.add(path.join(""));
    if (!this.#isGuessing) certainFields.add(path.join(""));
    return this.#follow(setter, `${path.join("")} ${this.#isGuessing}`, (request) =>
      causesOfField(this, setter, request, path),
    );
  }

  creation(tracked: TrackedObject): PendingStep {
    return this.write(
      tracked.versions.find(({ follows }) => follows === 0),
      tracked,
    );
  }

  /** The write that began an object's deletion, if one has. */
  deletion(tracked: TrackedObject): PendingStep | undefined {
    const last = this.last(tracked);
    const isMarked = last?.object.metadata?.deletionTimestamp !== undefined;
    // A second deletion with a shorter grace period moves the timestamp.
    if (isMarked) {
      return this.write(
        tracked.versions.find(marksDeletion) ??
          this.setter(last.version, ".metadata.deletionTimestamp"),
        tracked,
      );
    }
    return latestOf(tracked).text === undefined
      ? this.write(latestOf(tracked), tracked)
      : undefined;
  }

  /** A request to the API server, with the reasons for its outcome. */
  exchange(exchange: Exchange): PendingStep {
    return explainExchange(this, exchange);
  }

  /** @param time the requests must have been sent around then */
  failedVisitsFrom(pod: ObjectSnapshot, time = this.moment.time): PendingStep[] {
    return failedVisitsFrom(this, pod, time);
  }

  finding(text: Text, extras: Extras = {}): PendingStep {
    return this.#add(text.en, { kind: "finding", time: this.moment.time, text }, extras);
  }

  action(time: number, request: Request | undefined, text: Text, extras: Extras = {}): PendingStep {
    const component = request && componentOf(request);
    const step = { kind: "action", time, request, component, text } as const;
    return this.#add(text.en, { ...step, command: request?.origin?.command }, extras);
  }

  /** An Event, in its component's own words. */
  note(tracked: TrackedObject, note: Note, process: string, extras: Extras = {}): PendingStep {
    const component = componentOf({ process });
    const { name } = component;
    const times =
      note.count > 1 ? say(` (${note.count} times)`, `（${note.count} 次）`) : verbatim("");
    const text = say(
      `${name.en} reported${times.en}: ${note.message}`,
      `${name.zh} 报告${times.zh}：${note.message}`,
    );
    const { time, reason } = note;
    return this.#add(note, { kind: "action", time, tracked, component, text, reason }, extras);
  }

  fault(fault: InjectedFault): PendingStep {
    const { kind, target, origin, time } = fault;
    const component = people[origin?.actor ?? "mission"];
    const command = origin?.command ?? `fault ${kind} ${target}`;
    const { en, zh } = component.name;
    const effects: Readonly<Record<string, Text>> = {
      stop: say(`stopped ${target}`, `停止了 ${target}`),
      cut: say(`cut ${target} off the network`, `切断了 ${target} 的网络`),
      "power-off": say(`turned off node ${target}`, `给节点 ${target} 断了电`),
      "slow-disk": say("slowed down etcd's disk", "让 etcd 的磁盘变慢"),
      skew: say(`moved the clock of ${target}`, `拨动了 ${target} 的时钟`),
      flood: say("flooded the API server with slow requests", "用大量慢请求冲击 API Server"),
    };
    const effect = effects[kind] ?? verbatim(kind);
    const text = say(
      `${en} ran \`${command}\`, which ${effect.en}.`,
      `${zh}运行了 \`${command}\`，${effect.zh}。`,
    );
    return this.#add(fault, {
      kind: "fault",
      time,
      component: { ...component, topic: undefined },
      command,
      text,
    });
  }

  /** @param time that of the step that it would explain */
  unknown(text: Text, time = this.moment.time, extras: Extras = {}): PendingStep {
    return this.#add(text.en, { kind: "unknown", time, text }, extras);
  }

  /** True the first time for each key. It keeps a diagnosis from running in a circle. */
  visitOnce(key: unknown): boolean {
    return !this.#followed.has(key) && !!this.#followed.add(key);
  }

  /** Says that the versions before this one are missing. */
  gap(tracked: TrackedObject, { revision, time }: Version): PendingStep {
    const text = say(
      `Versions before v${revision} have been dropped to save memory.`,
      `为了节省内存，v${revision} 之前的一些版本已被丢弃。`,
    );
    return this.unknown(text, time, { tracked });
  }

  link(step: PendingStep, causes: Causes): PendingStep {
    for (const cause of causes) if (cause && cause !== step) step.causes.add(cause);
    return step;
  }

  /**
   * @param headline the first sentence of the summary
   * @param answers the steps that answer the question. The summary names the beginnings of their chains
   * @param stated a step that the summary repeats after the headline
   */
  finish(
    question: string,
    tracked: TrackedObject | undefined,
    headline: Text,
    answers: Causes,
    stated?: PendingStep,
  ): Explanation {
    const conclusion = { question, tracked, headline, answers, stated };
    return assemble(this, this.#bundle, this.#steps.values(), conclusion);
  }

  #follow(version: Version, field: string, causesOf: (request: Request) => Causes): PendingStep {
    const step = this.bareWrite(version);
    const { request, time, tracked } = step;
    if (request?.origin || !this.visitOnce(`${version.revision} ${field}`)) return step;
    const label = this.label(tracked!);
    if (request && this.#steps.size <= mostSteps) return this.link(step, causesOf(request));
    const text = request
      ? say(
          `The chain is too long to show. To continue it, ask about ${label}.`,
          `这条因果链太长，没有全部列出。可以接着询问 ${label}。`,
        )
      : say(
          `The writer of version ${version.revision} of ${label} is unknown, because no response confirmed that write.`,
          `没有任何响应确认过 ${label} 的版本 ${version.revision}，所以无法得知是谁写入的。`,
        );
    return this.link(step, [this.unknown(text, time)]);
  }

  #dropped(tracked: TrackedObject): PendingStep {
    const label = this.label(tracked);
    const text = joinSentences(
      say(`The chain ends here.`, "因果链到此中断。"),
      say(
        `Older versions of ${label} have been dropped to save memory.`,
        `为了节省内存，${label} 的旧版本已被丢弃。`,
      ),
    );
    return this.unknown(text, tracked.versions[0]!.time, { tracked });
  }

  #add(
    key: unknown,
    step: Omit<PendingStep, "details" | "fields" | "certainFields" | "causes">,
    extras: Extras = {},
  ): PendingStep {
    const { because = [], details = [], ...rest } = extras;
    const fresh = { ...step, ...rest, details: [...details], fields: new Set<string>() };
    const pending = this.#steps.get(key) ?? {
      ...fresh,
      certainFields: new Set<string>(),
      causes: new Set<PendingStep>(),
    };
    this.#steps.set(key, pending);
    return this.link(pending, because);
  }
}
