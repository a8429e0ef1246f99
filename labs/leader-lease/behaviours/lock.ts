import { reasonForError, type Lease } from "@reconcile/api";
import { World } from "@/labs/world/world";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { leaseName, leaseNamespace } from "../play";
import type { Builder, Context } from "./student";

export function lockTests(lab: Builder): void {
  lab.test(
    "lock.get",
    {
      en: "get returns the lease's spec, and rejects if there is no lease",
      zh: "get 返回 Lease 的内容；没有 Lease 时报错",
    },
    async (t) => {
      const scene = new LockScene(t);
      const lock = scene.lock("cm-1");
      const missing = await scene.outcome(() => lock.get());
      await scene.put({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
      t.expect(
        { before: missing, after: await scene.outcome(() => lock.get()) },
        {
          en: "get() should reject with NotFound until cm-2 creates the lease, and then return its spec",
          zh: "cm-2 创建 Lease 之前，get() 应抛出 NotFound；创建之后应返回它的 spec",
        },
      ).toEqual({
        before: "NotFound",
        after: { holderIdentity: "cm-2", leaseDurationSeconds: 15 },
      });
    },
  );

  lab.test(
    "lock.create",
    {
      en: "When two candidates call create, only the first succeeds",
      zh: "create 创建 Lease 对象；两个候选者同时创建，只有先到的成功",
    },
    async (t) => {
      const scene = new LockScene(t);
      const record = (holderIdentity: string) => ({ holderIdentity, leaseDurationSeconds: 15 });
      const outcomes = [
        await scene.outcome(() => scene.lock("cm-1").create(frozen(record("cm-1")))),
        await scene.outcome(() => scene.lock("cm-2").create(frozen(record("cm-2")))),
      ];
      const { metadata, spec } = scene.lease ?? {};
      expectEach(
        t,
        [...outcomes, { name: metadata?.name, spec }],
        {
          en: "cm-1 and cm-2 both called create, and the second call should fail",
          zh: "cm-1 和 cm-2 都调用了 create，第二次应当失败",
        },
        [
          { en: "cm-1's call", zh: "cm-1 的调用结果" },
          { en: "cm-2's call", zh: "cm-2 的调用结果" },
          { en: "The stored Lease", zh: "存储的 Lease" },
        ],
      ).toEqual(["done", "AlreadyExists", { name: leaseName, spec: record("cm-1") }]);
    },
  );

  lab.test(
    "lock.conflict",
    {
      en: "When two candidates read the same lease, only one can update it",
      zh: "两个候选者读到同一个 Lease，只有一个能写成功",
    },
    async (t) => {
      const scene = new LockScene(t);
      await scene.put({ holderIdentity: "cm-0" });
      const first = scene.lock("cm-1");
      const second = scene.lock("cm-2");
      await scene.outcome(() => first.get());
      await scene.outcome(() => second.get());
      const outcomes = [
        await scene.outcome(() => first.update(frozen({ holderIdentity: "cm-1" }))),
        await scene.outcome(() => second.update(frozen({ holderIdentity: "cm-2" }))),
      ];
      expectEach(
        t,
        [...outcomes, `held by ${scene.lease?.spec?.holderIdentity}`],
        {
          en: "cm-1 and cm-2 read the same lease, and each tried to become its holder. The second update should fail with a conflict, so send the resourceVersion that you read",
          zh: "cm-1 和 cm-2 读到同一个 Lease，都想把自己写成持有者。第二次更新应因冲突失败，所以要带上读到的 resourceVersion",
        },
        [
          { en: "cm-1's update", zh: "cm-1 的更新结果" },
          { en: "cm-2's update", zh: "cm-2 的更新结果" },
          { en: "The holder", zh: "最终的持有者" },
        ],
      ).toEqual(["done", "Conflict", "held by cm-1"]);
      t.expect(await scene.outcome(() => second.update({ holderIdentity: "cm-2" })), {
        en: "cm-2 repeated its update without rereading, so it should get another conflict",
        zh: "cm-2 没有重新读取就再次更新，应当再次冲突",
      }).toBe("Conflict");
      t.expect(
        {
          get: await scene.outcome(() => second.get()),
          update: await scene.outcome(() => second.update({ holderIdentity: "cm-2" })),
        },
        {
          en: "cm-2 reread the lease, so its update should succeed. Every get must fetch from the server and remember the new version",
          zh: "cm-2 重新读取了 Lease，这次更新应当成功。每次 get 都要请求服务端，并保存新的版本",
        },
      ).toEqual({ get: { holderIdentity: "cm-1" }, update: "done" });
    },
  );

  lab.test(
    "lock.again",
    {
      en: "The holder can write again without reading first",
      zh: "持有者不必先读，就能接着写",
    },
    async (t) => {
      const scene = new LockScene(t);
      const lock = scene.lock("cm-1");
      const renewals = ["2026-01-01T00:00:02.000000Z", "2026-01-01T00:00:04.000000Z"];
      const outcomes = [
        await scene.outcome(() => lock.create(frozen({ holderIdentity: "cm-1" }))),
        ...(await scene.each(renewals, (renewTime) =>
          lock.update({ holderIdentity: "cm-1", renewTime }),
        )),
      ];
      t.expect(outcomes, {
        en: "One candidate called create, update and update. All three should succeed, so remember the resourceVersion from each response",
        zh: "同一个候选者依次调用 create、update、update，三次都应成功。每次响应中的 resourceVersion 都要保存下来",
      }).toEqual(["done", "done", "done"]);
    },
  );

  lab.test(
    "lock.metadata",
    {
      en: "An update preserves labels and annotations",
      zh: "更新时保留标签和注解",
    },
    async (t) => {
      const scene = new LockScene(t);
      await scene.put({ holderIdentity: "cm-0", leaseTransitions: 3 }, { team: "platform" });
      const lock = scene.lock("cm-1");
      await scene.outcome(() => lock.get());
      await scene.outcome(() => lock.update({ holderIdentity: "cm-1" }));
      t.expect(
        { labels: scene.lease?.metadata?.labels, holder: scene.lease?.spec?.holderIdentity },
        {
          en: "A user labeled the Lease, then cm-1 acquired it. The label should survive. An update replaces the whole object, so send back the object you read with a new spec",
          zh: "有人给 Lease 打了标签，随后 cm-1 获取了它，标签应当保留。更新会替换整个对象，所以要把读到的对象换上新的 spec 再发回去",
        },
      ).toEqual({ labels: { team: "platform" }, holder: "cm-1" });
      t.expect(
        { annotations: scene.lease?.metadata?.annotations, spec: scene.lease?.spec },
        {
          en: 'update({ holderIdentity: "cm-1" }) should keep the annotations and replace the whole spec',
          zh: 'update({ holderIdentity: "cm-1" }) 应保留注解，并替换整个 spec',
        },
      ).toEqual({ annotations: { team: "platform" }, spec: { holderIdentity: "cm-1" } });
    },
  );
}

/** Locks of the student's, which speak to an API server without a network. */
export class LockScene {
  readonly #t: Context;
  readonly #world: World;

  constructor(t: Context) {
    this.#t = t;
    this.#world = new World(t.sim());
  }

  lock(identity: string) {
    const client = this.#world.client.leases(leaseNamespace);
    return new this.#t.student.lease_lock.LeaseLock({ client, name: leaseName, identity });
  }

  get lease(): Lease | undefined {
    return this.#world.objects<Lease>("leases", "coordination.k8s.io")[0];
  }

  async put(spec: Lease["spec"] & object, labels: Record<string, string> = {}): Promise<void> {
    await this.#world.client
      .leases(leaseNamespace)
      .create({ metadata: { name: leaseName, labels, annotations: labels }, spec });
  }

  /** What a call came to: its value, `"done"`, or the reason of an error. */
  async outcome(call: () => Promise<unknown>): Promise<unknown> {
    try {
      return (await call()) ?? "done";
    } catch (error) {
      const reason = reasonForError(error);
      if (reason === "") throw error;
      return reason;
    }
  }

  async each<T>(items: readonly T[], call: (item: T) => Promise<unknown>): Promise<unknown[]> {
    const outcomes: unknown[] = [];
    for (const item of items) outcomes.push(await this.outcome(() => call(item)));
    return outcomes;
  }
}
