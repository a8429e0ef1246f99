import { parseUrl } from "@/labs/world/network/client";
import type { LiveCluster } from "../live/live-cluster";
import { messageOf } from "@/labs/world/printers/format";
import type { Grade, Mission } from "./mission";

const guestbook = parseUrl("guestbook")!;

const keptOutput = 50_000;

/** Grades a mission while it is played, once every virtual second. It judges the cluster's state, so any commands that get there will do. */
export class Attempt {
  grade: Grade = { verdict: "open", reached: 0 };
  readonly #mission: Mission;
  readonly #live: LiveCluster;
  readonly #start: number;
  readonly #acknowledged: string[] = [];
  readonly #seen = { served: 0, failed: 0, quickAnswers: 0, output: "" };

  constructor(mission: Mission, live: LiveCluster, run: (line: string) => void) {
    this.#mission = mission;
    this.#live = live;
    this.#start = live.sim.now;
    for (const [at, line] of mission.surprises ?? []) live.sim.clock.setTimer(at, () => run(line));
    void this.#every(1_000, () => this.#visit());
    void this.#every(2_000, () => this.#timeRequest());
    void this.#every(10_000, () => this.#write());
  }

  noteOutput(text: string): void {
    this.#seen.output = (this.#seen.output + text).slice(-keptOutput);
  }

  async #every(period: number, action: () => Promise<void>): Promise<void> {
    while (this.grade.verdict === "open") {
      await action().catch((error: unknown) => this.#live.recorder.log(messageOf(error)));
      await this.#live.sim.clock.sleep(period);
    }
  }

  async #write(): Promise<void> {
    const receipts = this.#live.cluster.client.resource("", "v1", "configmaps", "kube-public");
    const { metadata } = await receipts.create({ metadata: { generateName: "receipt-" } });
    this.#acknowledged.push(metadata?.name ?? "");
  }

  async #timeRequest(): Promise<void> {
    const { sim, roundTrip } = this.#live;
    const start = sim.now;
    const headers = { "impersonate-user": "system:serviceaccount:default:deployer" };
    const response = await roundTrip({ method: "GET", url: "/api", headers }).catch(
      () => undefined,
    );
    this.#seen.quickAnswers =
      response?.status === 200 && sim.now - start <= 1_000 ? this.#seen.quickAnswers + 1 : 0;
  }

  async #visit(): Promise<void> {
    const seen = this.#seen;
    const { failure } = await this.#live.network.request(guestbook);
    [seen.served, seen.failed] = failure ? [0, seen.failed + 1] : [seen.served + 1, 0];
    this.check();
  }

  /** Also called after each command, so that goals are reached while the clock is paused. */
  check(): void {
    if (this.grade.verdict !== "open") return;
    const live = this.#live;
    const seen = this.#seen;
    const { goals, rules } = this.#mission;
    const kept = new Set(
      live.stored.list("configmaps/kube-public").map(({ metadata }) => metadata?.name),
    );
    const evidence = {
      ...seen,
      live,
      elapsed: live.sim.now - this.#start,
      lostWrites: this.#acknowledged.filter((name) => !kept.has(name)).length,
    };
    const broken = rules.findIndex((rule) => !rule.holds(evidence));
    let { reached } = this.grade;
    while (broken < 0 && goals[reached]?.holds(evidence)) reached++;
    if (reached > this.grade.reached) seen.output = "";
    this.grade =
      broken >= 0
        ? { verdict: "failed", reached, broken }
        : { verdict: reached === goals.length ? "passed" : "open", reached };
    if (broken >= 0) live.sim.note(`Rule broken: ${rules[broken]?.text.en}`);
  }
}
