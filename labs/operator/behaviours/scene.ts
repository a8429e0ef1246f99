import type { Simulation } from "@/lib/sim";
import type { Text } from "@/lib/contract/text";
import type { Calls } from "@/lib/grader/harness/api";
import { guardInstance } from "@/labs/world/testing/guard-instance";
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
        t.fail(
          {
            en: "The operator never settles: every pass changes something, which triggers another pass. Once the cluster matches its spec, a pass must not write anything. Its last writes",
            zh: "Operator 一直无法收敛：每一轮都有写入，于是又触发下一轮。集群符合 spec 之后，就不应再有任何写入。它最后的几次写入",
          },
          { actual: this.play.writes.slice(-6) },
        );
      },
      (client) => guardInstance(t, client),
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
      en: `etcd does not have the expected members${after ? ` after ${after.en}` : ""}`,
      zh: `${after ? `${after.zh}之后，` : ""}etcd 的成员与预期不符`,
    }).toEqual(members);
  }

  /** As `t.expect`, and says what went wrong in the last pass. */
  expect(actual: unknown, what: Text): ReturnType<Context["expect"]> {
    const { error, operator } = this.play;
    if (error !== undefined) {
      return this.#t.expect(actual, {
        en: `${what.en} (the last pass failed with "${error}")`,
        zh: `${what.zh}（最近一轮报错：“${error}”）`,
      });
    }
    if (!operator.component?.hasUnwrittenStatus) return this.#t.expect(actual, what);
    return this.#t.expect(actual, {
      en: `Your code changed the status of the cluster that it had read in place, and wrote no status. Change a copy, so that you can compare it with the old one. ${what.en}`,
      zh: `你的代码直接修改了读到的集群的 status，却没有写入 status。请修改副本，这样才能与旧的比较。${what.zh}`,
    });
  }

  /** Nothing may have happened that costs data. */
  expectSafe(after: Text): void {
    this.expect(this.play.etcd.accidents, {
      en: `No second database should have been bootstrapped ${after.en}`,
      zh: `${after.zh}，不应出现第二个新建的数据库`,
    }).toEqual([]);
    this.expect(this.play.etcd.read(), {
      en: `Clients should be able to read the data ${after.en}`,
      zh: `${after.zh}，客户端应能读到原有数据`,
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
