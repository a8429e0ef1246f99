import type { MayAddFault } from "@/lib/grader/harness/api";
import {
  History,
  checkLinearizable,
  formatCounterexample,
  keyValue,
  type KeyValueInput,
  type ProcessHandle,
  type Simulation,
} from "@/lib/sim";
import type { Text } from "@/lib/contract/text";
import type {
  Capabilities,
  ClientResponse,
  Entry,
  Json,
  RaftMessage,
  ReplicationConfig,
} from "@reconcile/api";
import { serverState } from "../observe";
import type { Server } from "../solution/server";
import { Entries } from "../starter/entries";
import { WatchedMachine, type Agreed, type Report } from "./applied";
import { KeyValueClient } from "./client";
import { tellContradiction } from "./client-story";
import { type Answer, earlyAnswerMessage, findEarlyAnswer } from "./early-answer";
import { tellEntry } from "./entry-story";
import { tellMachine } from "./machine-story";
import { explainRestless, type Sent } from "./restless";
import type { Context, Modules } from "./student";
import { Watch } from "./watch";

/** Twenty times what the reference needs in a schedule. */
const mostEvents = 50_000;

/** A cluster that never rests runs for so many more events, to show which messages it repeats. */
const sampledEvents = 100;

/** Times in ms, a fifth of etcd's, so that an election does not take long. Snapshots are off unless a test asks for them. */
export const defaults = {
  electionTimeout: 200,
  heartbeatInterval: 40,
  maxEntries: 4,
  maxInflight: 8,
  snapshotCount: 1_000_000,
  catchUpEntries: 3,
} satisfies Omit<ReplicationConfig, "servers">;

/** The modules a server is made of, the student's or the reference's: asked for at the beginning of each life, which may have them to itself. */
export type Parts = () => Pick<Modules, "server" | "kv">;

/** Trouble that finds the weak moment, where faults at random moments seldom do. Chance comes from the simulation, so a schedule plays the same again. */
export interface Ambush {
  /**
   * The chance that a server crashes in the middle of its work, just after it has sent an acknowledgement, an answer to a client, or the
   * news of a commit.
   */
  readonly crash: number;
  /** The chance that a new leader is cut off at once, alone or with one other server: what it has appended reaches nobody else. */
  readonly coup: number;
  /** At most so long between two moments, in ms, at which the leader is cut off. */
  readonly isolate: number;
}

/** A failure's message, and the value that is shown beside it. */
export interface Wrong {
  readonly what: Text;
  readonly actual?: unknown;
}

const notLinearizable: Text = {
  en: "The results are not linearizable: a single store executing one operation at a time could not have returned them.",
  zh: "客户端得到的结果不满足线性一致：逐个执行操作的单机存储不可能返回这样的结果。",
};

/** Servers that all run the student's code, clients, and the rules that must never be broken. */
export class Cluster {
  readonly sim: Simulation;
  readonly servers: readonly ProcessHandle<Server>[];
  readonly history: History<KeyValueInput, string>;
  readonly watch: Watch;
  /** The first rule that was broken. */
  problem: Text | undefined;
  #traps: Ambush = { crash: 0, coup: 0, isolate: 0 };
  #mayAddFault: MayAddFault = () => true;
  #isCut = false;
  /** The messages since the cluster was found never to rest. */
  #sample: Sent[] | undefined;
  readonly #names: readonly string[];
  readonly #agreed: Agreed = new Map();
  readonly #answers: Answer[] = [];

  /**
   * @param start `before`: what is on each server's disk when it starts for the first time; `machines`: whether rules of using the state machine
   * count too
   */
  constructor(
    sim: Simulation,
    parts: Parts,
    names: readonly string[],
    options: Partial<ReplicationConfig> = {},
    {
      before,
      machines = true,
    }: {
      readonly before?: { readonly term: number; readonly log: readonly Entry[] };
      readonly machines?: boolean;
    } = {},
  ) {
    this.sim = sim;
    this.#names = names;
    this.history = new History(sim.clock);
    const agreed = this.#agreed;

    const report: Report = (problem, breach) => {
      if (this.problem !== undefined) return;
      this.problem = problem;
      if (!breach) return;

      const tell = breach.isOfMachine ? tellMachine : tellEntry;
      sim.narrate((events) => tell(events, breach, sim.now));
    };

    this.watch = new Watch({
      agreed,
      report,
      elected: () => {
        // A partition after the run has failed would look like its cause.
        if (this.problem !== undefined) return;
        if (this.#traps.coup > 0 && sim.random.next() < this.#traps.coup) this.#cutOffLeader();
      },
    });
    const config = { servers: names, ...defaults, ...options };
    this.servers = names.map((name) =>
      sim.spawn(
        name,
        (capabilities) => {
          const { disk } = capabilities;
          if (before !== undefined && disk.keys().length === 0) {
            new Entries(disk).append(before.log);
            disk.write("hardState", { currentTerm: before.term, votedFor: null });
            disk.sync();
          }

          const trapped = {
            ...capabilities,
            net: {
              ...capabilities.net,
              send: (to: string, message: Json) => this.#send(capabilities, to, message),
            },
          };

          const { server, kv } = parts();
          return new server.Server(
            trapped,
            config,
            new WatchedMachine(new kv.KeyValue(), capabilities, {
              agreed,
              report: machines ? report : () => {},
            }),
          );
        },
        { observe: serverState },
      ),
    );
  }

  /** Sets traps until `stopAt`. */
  ambush(ambush: Ambush, stopAt: number, mayAddFault: MayAddFault): void {
    const { sim } = this;
    this.#traps = ambush;
    this.#mayAddFault = mayAddFault;
    sim.at(stopAt, () => {
      this.#traps = { crash: 0, coup: 0, isolate: 0 };
    });
    const again = () => {
      const at = sim.now + sim.random.int(20, ambush.isolate);
      if (at >= stopAt) return;
      sim.at(at, () => {
        this.#cutOffLeader();
        again();
      });
    };
    again();
  }

  #send({ name, net }: Capabilities, to: string, message: Json): void {
    net.send(to, message);
    this.#sample?.push({ from: name, to, message: message as RaftMessage });
    const { type, leaderCommit } = message as {
      readonly type: string;
      readonly leaderCommit?: number;
    };
    if (type === "ClientResponse") this.#recordAnswer(name, to, message as ClientResponse);
    const news = type === "AppendEntries" && leaderCommit === this.watch.lastCommitted + 1;
    const promise =
      news ||
      type === "AppendEntriesResponse" ||
      type === "InstallSnapshotResponse" ||
      type === "ClientResponse";
    if (this.#traps.crash === 0 || !promise) return;
    // At most one at a time: with more, nothing would ever be committed.
    if (this.running.length < this.#names.length || this.sim.random.next() >= this.#traps.crash)
      return;
    const downtime = this.sim.random.int(5, 100);
    if (!this.#mayAddFault()) return;
    const process = this.sim.process(name);
    process.crash();
    this.sim.at(this.sim.now + downtime, () => process.restart());
  }

  #recordAnswer(server: string, client: string, response: ClientResponse): void {
    if (!response.ok) return;
    const { sequence, value } = response;
    const applied = this.#agreed.size;
    this.#answers.push({ server, time: this.sim.now, client, sequence, value, applied });
  }

  #cutOffLeader(): void {
    const { random } = this.sim;
    const leader = this.leader()?.name;
    if (leader === undefined || this.#isCut) return;
    const companion = random.next() < 0.5 ? random.pick(this.#names) : leader;
    const duration = random.int(40, 150);
    if (!this.#mayAddFault()) return;
    const heal = this.sim.partition(
      [...new Set([leader, companion])],
      this.#names.filter((name) => name !== leader && name !== companion),
    );
    this.#isCut = true;
    this.sim.at(this.sim.now + duration, () => {
      this.#isCut = false;
      heal();
    });
  }

  /** Whether all servers are up and have applied the same, which is something, and no client waits for an answer. */
  get settled(): boolean {
    const last = this.watch.lastCommitted;
    return (
      last > 0 &&
      this.leader() !== undefined &&
      this.servers.every(
        ({ component }) => component?.lastApplied === last && component.log.lastIndex === last,
      ) &&
      this.waiting === 0
    );
  }

  /** Operations that were never answered. */
  get waiting(): number {
    return this.history.operations().filter(({ end }) => end === undefined).length;
  }

  /** Spawns clients that begin operations until `stopAt`. */
  clients(
    count: number,
    { stopAt, pause, patience }: { stopAt: number; pause: number; patience: number },
  ): void {
    for (let i = 1; i <= count; i++) {
      this.sim.spawn(
        `client-${i}`,
        (capabilities) =>
          new KeyValueClient(capabilities, {
            servers: this.#names,
            history: this.history,
            keys: ["x", "y"],
            patience,
            pause,
            stopAt,
          }),
      );
    }
  }

  /** Those that are running. */
  get running(): Server[] {
    return this.servers.flatMap(({ component }) => (component === undefined ? [] : [component]));
  }

  /** Runs until a time, or until a rule is broken, whichever comes first. */
  runUntil(time: number): void {
    this.run(() => this.sim.now >= time, time);
  }

  /** Runs until the goal is reached, at most until `time`; returns whether it was. Ends early if a rule is broken. */
  run(goal: () => boolean, time: number): boolean {
    let reached = false;
    const up: (Server | undefined)[] = [];
    const done = () => {
      for (let i = 0; i < this.servers.length; i++) up[i] = this.servers[i]?.component;
      this.watch.look(up);
      reached = goal();
      return reached || this.problem !== undefined || this.sim.now >= time;
    };
    // A moment at which nothing happens by itself: time must not run past it.
    if (time > this.sim.now) this.sim.at(time, () => {});
    const outcome = this.sim.runSync({ until: done, maxEvents: mostEvents });
    if (outcome.kind === "limit") this.problem ??= this.#explainRestless();
    return reached;
  }

  #explainRestless(): Text {
    this.#sample = [];
    this.sim.runSync({ maxEvents: sampledEvents });
    return explainRestless(this.#sample, mostEvents);
  }

  /** The server that leads in the latest term, if one does. */
  leader(): Server | undefined {
    return this.running
      .filter(({ role }) => role === "leader")
      .sort((a, b) => b.hardState.currentTerm - a.hardState.currentTerm)[0];
  }

  /** Fails the test if a rule was broken; the trace ends with what broke it. */
  expectRules(t: Context): void {
    if (this.problem === undefined) return;
    this.sim.note(this.problem.en);
    t.fail(this.problem);
  }

  /** Why the clients' history cannot be explained by one store that does one operation after the other, if it cannot. */
  contradiction(): Wrong | undefined {
    const history = this.history.operations();
    const result = checkLinearizable(keyValue, history, { maxSteps: 50_000 });
    if (result.kind !== "violation") return undefined;

    const { counterexample } = result;
    const early = findEarlyAnswer(counterexample, history, this.#answers, this.#agreed);
    this.sim.narrate((events) => tellContradiction(events, counterexample, early));
    if (early) return { what: earlyAnswerMessage };
    return { what: notLinearizable, actual: formatCounterexample(keyValue, counterexample) };
  }
}
