import type { Text } from "@/lib/contract/text";
import type { Client, ProcessHandle, Simulation } from "@/lib/sim";
import type { Json, RaftConfig, RaftMessage, RaftServer, RaftStatus } from "@reconcile/api";
import { frozen, requireThis } from "@/labs/world/testing/given";
import { spawnServer, type MakeServer } from "../server";
import type { Context } from "./student";
import { studentServer } from "./student-server";

/** etcd's defaults, in ms. */
export const electionTimeout = 1000;
export const heartbeatInterval = 100;

export const neverAtRest: Text = {
  en: "The servers keep setting timers or sending messages without pause. They should be idle between elections and between heartbeats.",
  zh: "服务器在不停地设置定时器或发送消息。两次选举之间、两次心跳之间，它们应当是空闲的。",
};

/** What came back, as it reads well in a failure. */
export type Answer =
  | { readonly term: number; readonly voteGranted: boolean }
  | { readonly term: number; readonly success: boolean };

/** A message that the server sent, and when. */
export interface Sent {
  readonly at: number;
  readonly to: string;
  readonly message: RaftMessage;
}

/**
 * One server of the student's, n1, in a cluster whose other servers are played by the test: it says what they say and reads what they
 * are sent. A message takes 1 ms.
 */
export class Scene {
  readonly sim: Simulation;
  readonly servers: readonly string[];
  readonly sent: Sent[] = [];
  readonly #t: Context;
  readonly #server: ProcessHandle<RaftServer>;
  readonly #others = new Map<string, Client>();
  #crashAfter: RaftMessage["type"] | undefined;

  constructor(
    t: Context,
    { servers = 3, log = [] as readonly number[], seed = t.seed, timeout = electionTimeout } = {},
  ) {
    this.#t = t;
    this.sim = t.sim({ seed });
    this.servers = Array.from({ length: servers }, (_, i) => `n${i + 1}`);
    const config: RaftConfig = {
      servers: this.servers,
      electionTimeout: timeout,
      heartbeatInterval,
    };
    const make: MakeServer = (capabilities) => {
      const { disk, timers, random, net } = capabilities;
      const guarded = {
        disk: requireThis(t, disk),
        timers: requireThis(t, timers),
        random: requireThis(t, random),
        net: requireThis(t, net),
      };
      const server = studentServer(t)({ ...capabilities, ...guarded }, frozen(config));
      const onMessage = server.onMessage.bind(server);
      server.onMessage = (from, message) => onMessage(from, frozen(message));
      return server;
    };
    this.#server = spawnServer(this.sim, "n1", make, {
      config,
      log,
      sent: (to, message) => this.#heard(to, message),
    });
    for (const name of this.servers.slice(1)) {
      this.#others.set(name, this.sim.client(name));
      this.sim.state(name, { played: true });
    }
  }

  get status(): RaftStatus {
    const { component } = this.#server;
    if (component === undefined) throw new Error("n1 is down");
    return component.status();
  }

  /**
   * Sets the starter's fields `role` and `leaderId`, to reach a state that only later stages' code
   * leads to. Returns false if the student's design keeps that state elsewhere.
   */
  pretend(role: RaftStatus["role"], leaderId: string | null): boolean {
    const server = this.#server.component!;
    if (!Object.hasOwn(server, "role") || !Object.hasOwn(server, "leaderId")) return false;

    this.sim.note(`the test sets role = ${role}, leaderId = ${leaderId}`);
    Object.assign(server, { role, leaderId });
    return this.status.role === role && this.status.leaderId === leaderId;
  }

  /** Lets time pass. A server that never comes to rest fails the test. */
  async advance(ms: number): Promise<void> {
    await this.until(this.sim.now + ms);
  }

  async until(until: number | (() => boolean)): Promise<void> {
    const outcome = await this.sim.run({ until, maxEvents: 5_000 });
    if (outcome.kind === "limit") this.#t.fail(neverAtRest);
  }

  /** Lets time pass, in which n1 must start no election; stops, and fails the test, at the moment at which it does. */
  async advanceWithoutCampaign(ms: number, what: Text): Promise<void> {
    const before = this.campaigns().length;
    const end = this.sim.now + ms;
    this.sim.at(end, () => {});
    await this.until(() => this.sim.now >= end || this.campaigns().length > before);
    this.#t
      .expect(
        this.campaigns()
          .slice(before)
          .map(({ at, term }) => `${at} ms: an election in term ${term}`),
        what,
      )
      .toEqual([]);
  }

  /** Runs until n1 has started its next election (at most three election timeouts long); fails the test if it does not. */
  async untilCampaign(): Promise<{ readonly at: number; readonly term: number }> {
    const before = this.campaigns().length;
    const limit = this.sim.now + 3 * electionTimeout;
    this.sim.at(limit, () => {});
    await this.until(() => this.campaigns().length > before || this.sim.now >= limit);
    const campaign = this.campaigns()[before];
    if (campaign) return campaign;

    const { role, currentTerm } = this.status;
    const past = this.#describePast();
    return this.#t.fail({
      en: `${past.en}n1 heard from no leader for three election timeouts, so it should have sent RequestVote for a new term. It is a ${role} in term ${currentTerm}.`,
      zh: `${past.zh}n1 在三个选举超时的时间里没有收到任何 Leader 的消息，应当为新的任期发出 RequestVote。它现在是任期 ${currentTerm} 的 ${role}。`,
    });
  }

  /** Says which role n1 had last, because each change of role can leave the timer stopped. */
  #describePast(): Text {
    const last = this.sent.findLast(
      ({ message }) => message.type === "AppendEntries" || message.type === "RequestVote",
    )?.message;
    if (!last) return { en: "", zh: "" };
    return last.type === "AppendEntries"
      ? { en: `n1 led term ${last.term}. Later, `, zh: `n1 曾是任期 ${last.term} 的 Leader。后来 ` }
      : {
          en: `n1 asked for votes in term ${last.term}. Later, `,
          zh: `n1 曾在任期 ${last.term} 请求投票。后来 `,
        };
  }

  /** n1's elections so far: when the first RequestVote of each term left. */
  campaigns(): { at: number; term: number }[] {
    const found: { at: number; term: number }[] = [];
    for (const { at, message } of this.sent) {
      if (message.type === "RequestVote" && found.every(({ term }) => term !== message.term))
        found.push({ at, term: message.term });
    }
    return found;
  }

  /** Sends n1 a message from another server, and returns the messages that this server gets back. */
  async say(from: string, message: RaftMessage): Promise<RaftMessage[]> {
    const client = this.#others.get(from) as Client;
    client.take();
    client.send("n1", message);
    await this.advance(2);
    return client.take().map((envelope) => envelope.message as RaftMessage);
  }

  /** Sends n1 a request, and returns its response. Fails the test if there is none. */
  async #ask(from: string, message: RaftMessage): Promise<Answer> {
    for (const answer of await this.say(from, message)) {
      if (answer.type === "RequestVoteResponse" && message.type === "RequestVote")
        return { term: answer.term, voteGranted: answer.voteGranted };
      if (answer.type === "AppendEntriesResponse" && message.type === "AppendEntries")
        return { term: answer.term, success: answer.success };
    }
    return this.#t.fail({
      en: `${from} sent n1 a request (${message.type}) in term ${message.term}, and got no response. Every request gets one, even if it is refused.`,
      zh: `${from} 在任期 ${message.term} 向 n1 发送了 ${message.type}，但没有收到响应。每个请求都要得到响应，即使是拒绝。`,
    });
  }

  /** A candidate asks n1 for its vote. `log`: index and term of its last entry. */
  requestVote(
    candidateId: string,
    term: number,
    log: { index: number; term: number } = { index: 0, term: 0 },
  ): Promise<Answer> {
    return this.#ask(candidateId, {
      type: "RequestVote",
      term,
      candidateId,
      lastLogIndex: log.index,
      lastLogTerm: log.term,
    });
  }

  heartbeat(leaderId: string, term: number): Promise<Answer> {
    return this.#ask(leaderId, {
      type: "AppendEntries",
      term,
      leaderId,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
    });
  }

  /** A server answers n1's request for its vote. */
  async answerVote(from: string, term: number, voteGranted: boolean): Promise<void> {
    await this.say(from, { type: "RequestVoteResponse", term, voteGranted });
  }

  /** Makes n1 the leader of its next term, which is returned. */
  async elect(): Promise<number> {
    const { term } = await this.untilCampaign();
    for (const name of this.servers.slice(1)) await this.answerVote(name, term, true);
    this.expectRole("leader", {
      en: `Every server voted for n1 in term ${term}, so it should be the leader. n1's role`,
      zh: `所有服务器都在任期 ${term} 投给了 n1，它应成为 Leader。n1 的角色`,
    });
    return term;
  }

  crash(): void {
    this.#server.crash();
  }

  /** n1 crashes and starts again, with nothing but its disk. */
  async restart(): Promise<void> {
    this.#server.crash();
    await this.advance(10);
    this.#server.restart();
  }

  /** n1 will crash at the moment when its next message of this type has left, whatever it still meant to do then. */
  crashAfterSending(type: RaftMessage["type"]): void {
    this.#crashAfter = type;
  }

  expectRole(role: RaftStatus["role"], what: Text): void {
    this.#t.expect(this.status.role, what).toBe(role);
  }

  #heard(to: string, json: Json): void {
    const message = json as RaftMessage;
    this.sent.push({ at: this.sim.now, to, message });
    if (message.type !== this.#crashAfter) return;
    this.#crashAfter = undefined;
    this.sim.note("n1 crashes as the message leaves");
    this.#server.crash();
  }
}
