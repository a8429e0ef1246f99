import { parseUrl, type Reply } from "@/cluster/basics/protocols/client";
import { messageOf } from "@/lib/contract/message-of";
import type { Traffic } from "@/lib/contract/mission";
import { duration } from "@/cluster/basics/duration";
import type { LiveCluster } from "../live/live-cluster";
import type { HiddenCommands } from "./setup";
import type { ObjectFinder } from "./object-finder";

export interface TrafficResult {
  /** The latest successes in a row. */
  ok: number;
  /** The latest failures in a row. */
  failed: number;
  /** All failures since the start. */
  failures: number;
  /** The latest response, output or error. */
  last: string;
}

interface VisitResult {
  readonly name: string;
  readonly isOk: boolean;
  readonly isInReview?: boolean;
}

interface Surroundings {
  readonly live: LiveCluster;
  readonly objects: ObjectFinder;
  readonly hidden: HiddenCommands;
  readonly isOver: () => boolean;
}

/** How often a receipt is written, in ms. A receipt is a ConfigMap that shows later whether etcd lost a write. */
const writePeriod = 10_000;

/** The users of a mission's cluster. They keep sending requests, and count what succeeds. */
export class Visitors {
  readonly results: Record<string, TrafficResult> = {};
  /** Each try of all traffic, oldest first. */
  readonly outcomes: VisitResult[] = [];
  readonly #surroundings: Surroundings;
  readonly #acknowledged: string[] = [];
  #isInReview = false;

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings;
  }

  send(name: string, traffic: Traffic): void {
    const result = (this.results[name] = { ok: 0, failed: 0, failures: 0, last: "" });
    const { command, expect = "", every = command ? "2s" : "1s" } = traffic;
    void this.#repeat(duration(every), async () => {
      const [isAnswered, text] = await (command ? this.#run(command, traffic) : this.#get(traffic));
      const isOk = isAnswered && new RegExp(expect, "m").test(text);
      this.outcomes.push({ name, isOk, isInReview: this.#isInReview });
      result.last = text;
      [result.ok, result.failed] = isOk ? [result.ok + 1, 0] : [0, result.failed + 1];
      if (!isOk) result.failures++;
    });
  }

  /** Starts the counts of successes and failures in a row again. */
  resetStreaks(): void {
    for (const result of Object.values(this.results)) result.ok = result.failed = 0;
  }

  /** Call it when a review begins. It returns a function that forgets the failures since then. */
  saveFailures(): () => void {
    const saved = Object.values(this.results).map((result) => [result, result.failures] as const);
    this.#isInReview = true;
    return () => {
      this.#isInReview = false;
      for (const [result, failures] of saved) result.failures = failures;
    };
  }

  /** Keeps creating ConfigMaps, and remembers those that the API server acknowledged. */
  writeReceipts(): void {
    const { client } = this.#surroundings.live.cluster;
    const receipts = client.resource("", "v1", "configmaps", "kube-public");
    void this.#repeat(writePeriod, async () => {
      const { metadata } = await receipts.create({ metadata: { generateName: "receipt-" } });
      this.#acknowledged.push(metadata?.name ?? "");
    });
  }

  /** How many acknowledged receipts etcd doesn't have. */
  lostWrites(): number {
    const stored = this.#surroundings.live.stored.list("configmaps/kube-public");
    const storedNames = new Set(stored.map(({ metadata }) => metadata?.name));
    return this.#acknowledged.filter((name) => !storedNames.has(name)).length;
  }

  async #repeat(pause: number, action: () => Promise<void>): Promise<void> {
    const { live, isOver } = this.#surroundings;
    while (!isOver()) {
      await action().catch((error: unknown) => live.recorder.log(messageOf(error)));
      await live.sim.clock.sleep(Math.max(100, pause));
    }
  }

  async #run(command: string, { within }: Traffic): Promise<[boolean, string]> {
    const { live, hidden } = this.#surroundings;
    const start = live.sim.now;
    const { output, error } = await hidden.probe(command);
    const isLate = within !== undefined && live.sim.now - start > duration(within);
    return [error === undefined && !isLate, output + (error ?? "")];
  }

  async #get({ url = "", host, from, namespace }: Traffic): Promise<[boolean, string]> {
    const { live, objects } = this.#surroundings;
    const target = parseUrl(url, host);
    if (!target) return [false, `"${url}" is not a URL`];
    let reply: Reply;
    if (from === undefined) reply = await live.network.request(target, namespace);
    else {
      const pod = objects.pods(from, namespace).find(({ status }) => status?.phase === "Running");
      if (!pod?.status?.podIP) return [false, `no running pod matches ${from}`];
      reply = await live.network.connect(pod, pod.status.podIP).request(target);
    }
    return reply.failure ? [false, reply.failure] : [reply.status < 400, reply.body];
  }
}
