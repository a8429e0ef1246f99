import type { Message, PlaceState, Tone } from "@/lib/contract/scene";
import { Simulation } from "@/lib/sim";
import type { Capabilities, RaftConfig, RaftMessage } from "@reconcile/api";
import { lowestRandom } from "@/labs/world/testing/fakes";
import { spawnServer } from "../../server";
import { Raft } from "../../solution/raft";
import { triangleOf } from "./triangle";

export const servers = ["n1", "n2", "n3"] as const;
export type Name = (typeof servers)[number];

/** How long every message takes, in ms. */
export const delay = 10;
const config: RaftConfig = { servers, electionTimeout: 1000, heartbeatInterval: 100 };

/** The picture that the scenes of this lab share: three servers in a triangle. */
export const triangle = triangleOf(...servers);

const roles = {
  follower: { en: "follower", zh: "Follower" },
  candidate: { en: "candidate", zh: "Candidate" },
  leader: { en: "leader", zh: "Leader" },
};

export interface TrioOptions {
  /** Makes a server. The default is the lab's reference. */
  readonly make?: (capabilities: Capabilities, config: RaftConfig) => Raft;
  /** The terms of the entries in each server's log. */
  readonly logs?: Partial<Record<Name, readonly number[]>>;
}

/** What the picture shows of a server, besides its role. */
export interface Details {
  readonly terms?: boolean;
  readonly votes?: boolean;
  readonly timers?: boolean;
  readonly leaderTone?: Tone;
}

/** Three servers in a simulation that a scene advances step by step. */
export class Trio {
  readonly sim: Simulation;
  readonly #timers = new Map<string, { readonly from: number; readonly ms: number }>();
  readonly #sent: { from: string; to: string; message: RaftMessage; at: number }[] = [];

  constructor({ make = (...args) => new Raft(...args), logs = {} }: TrioOptions = {}) {
    this.sim = new Simulation({ seed: 1, network: { delay } });
    for (const name of servers) {
      spawnServer(this.sim, name, (capabilities) => make(this.#timed(capabilities), config), {
        config,
        log: logs[name] ?? [],
        sent: (to, message) =>
          this.#sent.push({ from: name, to, message: message as RaftMessage, at: this.sim.now }),
      });
    }
    this.sim.advanceSync(0);
  }

  server(name: Name): Raft {
    return this.sim.process(name).component as Raft;
  }

  term(name: Name): number {
    return this.server(name).hardState.currentTerm;
  }

  get leaders(): Name[] {
    return servers.filter(
      (name) => this.sim.process(name).running && this.server(name).role === "leader",
    );
  }

  /** Runs until the condition holds. Throws if that takes more than a virtual minute. */
  until(condition: () => boolean): void {
    const deadline = this.sim.now + 60_000;
    while (!condition()) {
      if (this.sim.now > deadline)
        throw new Error(`The scene waited in vain for ${String(condition)}.`);
      this.sim.advanceSync(1);
    }
  }

  /** Lets this server start an election, and waits until the others have heard the result. */
  campaign(name: Name): void {
    this.server(name).campaign();
    this.sim.advanceSync(4 * delay);
  }

  /** Waits for the messages that are under way, and returns them. Those that `isLost` names stop halfway. */
  deliver(isLost: (from: string, to: string) => boolean = () => false): Message[] {
    const underWay = this.#sent.filter(({ at }) => at > this.sim.now - delay);
    this.sim.advanceSync(delay);
    const byLink = new Map(underWay.map((sent) => [`${sent.from} ${sent.to}`, sent]));
    return [...byLink.values()].map(({ from, to, message }) => ({
      from,
      to,
      ...arrowOf(message),
      lost: isLost(from, to),
    }));
  }

  places(details: Details = {}): Record<string, PlaceState> {
    return Object.fromEntries(servers.map((name) => [name, this.#place(name, details)]));
  }

  #place(name: Name, { terms, votes, timers, leaderTone = "new" }: Details): PlaceState {
    if (!this.sim.process(name).running) return { note: { en: "down", zh: "宕机" }, tone: "faded" };
    const { role, currentTerm, votedFor } = this.server(name).status();
    const { en, zh } = roles[role];
    const timer = this.#timers.get(name);
    return {
      note: terms
        ? { en: `${en}, term\u00a0${currentTerm}`, zh: `${zh}，任期\u00a0${currentTerm}` }
        : { en, zh },
      tone: role === "leader" ? leaderTone : undefined,
      items:
        votes && votedFor !== null
          ? [{ id: `vote of ${name}`, label: { en: `voted ${votedFor}`, zh: `投给 ${votedFor}` } }]
          : [],
      meter:
        timers && timer && role !== "leader"
          ? 1 - (this.sim.now - timer.from) / timer.ms
          : undefined,
    };
  }

  /** The same capabilities, with each election timer noted for the picture. */
  #timed(capabilities: Capabilities): Capabilities {
    const { name, timers } = capabilities;
    const set = (timer: string, ms: number) => {
      if (timer === "election") this.#timers.set(name, { from: this.sim.now, ms });
      timers.set(timer, ms);
    };
    return { ...capabilities, timers: { ...timers, set } };
  }
}

/** The same capabilities, but every random timeout is the shortest one. */
export function withoutChance(capabilities: Capabilities): Capabilities {
  return { ...capabilities, random: lowestRandom };
}

function arrowOf(message: RaftMessage): Pick<Message, "label" | "tone"> {
  switch (message.type) {
    case "RequestVote":
      return { label: { en: "vote?", zh: "投我？" } };
    case "RequestVoteResponse":
      return message.voteGranted
        ? { label: { en: "yes", zh: "同意" }, tone: "ok" }
        : { label: { en: "no", zh: "拒绝" }, tone: "fail" };
    case "AppendEntriesResponse":
      return message.success
        ? { label: "ok" }
        : { label: { en: `term ${message.term}`, zh: `任期 ${message.term}` }, tone: "warn" };
    default:
      return { label: { en: "heartbeat", zh: "心跳" } };
  }
}
