import type { Simulation } from "@/lib/sim";
import type { Text } from "@/lib/contract/text";
import type { Calls } from "@/lib/grader/harness/api";
import { OperatorPlay } from "../play";
import type { EtcdCluster } from "../starter/cluster";
import type { Context } from "./student";

/** A good deal more passes than any test needs. */
const mostPasses = 300;

/** The student's operator, which runs the etcd cluster `db`. */
export class Scene {
  readonly sim: Simulation;
  readonly play: OperatorPlay;
  readonly #t: Context;

  constructor(t: Context, sim: Simulation = t.sim()) {
    this.#t = t;
    this.sim = sim;
    this.play = new OperatorPlay(
      sim,
      () => t.afresh(),
      () => {
        if (this.play.passes < mostPasses) return;
        t.fail({
          en: "The operator never comes to rest: each pass changes something, which leads to the next pass. Once everything is as wanted, a pass must change nothing.",
          zh: "Operator 停不下来：每一轮都会改动些什么，于是又引发下一轮。一切符合期望之后，一轮循环不应再做任何改动。",
        });
      },
    );
  }

  /** A cluster of this size that has been running for long, and that the operator has seen. */
  static async of(t: Context, size: number, ordinals?: readonly number[]): Promise<Scene> {
    const scene = new Scene(t);
    await scene.play.adopt(size, undefined, ordinals);
    await scene.rest();
    scene.play.etcd.outages.length = 0;
    return scene;
  }

  get cluster(): EtcdCluster | undefined {
    return this.play.cluster;
  }

  /** Whether a condition of the cluster is `True`; `"missing"` if it does not have it. */
  condition(type: string): string {
    const found = this.cluster?.status?.conditions?.find((one) => one.type === type);
    return found?.status ?? "missing";
  }

  /** From now on, `calls` decides which requests fail, among those that match. */
  failThrough(calls: Calls, requests = /./): void {
    this.play.refuses = (request) => requests.test(request) && calls.next(request) !== undefined;
  }

  /** The operator's writes so far that start like this. */
  writes(start: string): string[] {
    return this.play.writes.filter((write) => write.startsWith(start));
  }

  /** Lets time pass until this is so, or for a minute. A little more follows, in which nothing should change any more. */
  async until(isSo: () => boolean, most = 60_000): Promise<void> {
    const end = this.sim.now + most;
    while (!isSo() && this.sim.now < end) await this.sim.advance(250);
    await this.rest();
  }

  async rest(ms = 1_500): Promise<void> {
    await this.sim.advance(ms);
  }

  /** Waits for these members, and fails if they do not come. */
  async reach(members: readonly string[], after?: Text): Promise<void> {
    await this.until(() => this.play.etcd.members.join() === members.join());
    this.expect(this.play.etcd.members, {
      en: `etcd's members${after ? ` after ${after.en}` : ""}`,
      zh: `${after ? `${after.zh}之后，` : ""}etcd 的成员`,
    }).toEqual(members);
  }

  /** As `t.expect`, and says why the last pass failed. */
  expect(actual: unknown, what: Text): ReturnType<Context["expect"]> {
    const { error } = this.play;
    return this.#t.expect(
      actual,
      error === undefined
        ? what
        : {
            en: `${what.en} (the last pass ended with the error "${error}")`,
            zh: `${what.zh}（最近一轮以错误结束："${error}"）`,
          },
    );
  }

  /** Nothing may have happened that costs data. */
  expectSafe(after: Text): void {
    this.expect(this.play.etcd.accidents, {
      en: `Databases that were begun beside the first one, ${after.en}`,
      zh: `${after.zh}，在第一个数据库之外又新建的数据库`,
    }).toEqual([]);
    this.expect(this.play.etcd.read(), {
      en: `What a client reads, ${after.en}`,
      zh: `${after.zh}，客户端读到的内容`,
    }).toBe("the data");
  }
}

/** `["db-0", "db-1", "db-2"]` for 3. */
export function membersUpTo(size: number): string[] {
  return Array.from({ length: size }, (_, ordinal) => `db-${ordinal}`);
}

/** The objects of a cluster with these members, in the order of `OperatorPlay.objects`. */
export function objectsOf(members: readonly string[]): string[] {
  return [
    "Service db",
    ...["PersistentVolumeClaim", "Pod"].flatMap((kind) => members.map((name) => `${kind} ${name}`)),
  ];
}
