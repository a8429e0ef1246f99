import { reasonForError, type Lease } from "@reconcile/api";
import { World } from "@/labs/world/world";
import { leaseName, leaseNamespace } from "../play";
import type { Builder, Context } from "./student";

export function lockTests(lab: Builder): void {
  lab.test(
    "lock.get",
    {
      en: "get returns what the lease says, and rejects if there is none",
      zh: "get 返回 Lease 的内容；没有 Lease 时报错",
    },
    async (t) => {
      const scene = new LockScene(t);
      const lock = scene.lock("cm-1");
      const missing = await scene.outcome(() => lock.get());
      await scene.put({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
      t.expect([missing, await scene.outcome(() => lock.get())], {
        en: "get() before anybody has created the lease, and after cm-2 has",
        zh: "还没有人创建 Lease 时的 get()，以及 cm-2 创建之后的 get()",
      }).toEqual(["NotFound", { holderIdentity: "cm-2", leaseDurationSeconds: 15 }]);
    },
  );

  lab.test(
    "lock.create",
    {
      en: "create makes the Lease object, and only the first of two succeeds",
      zh: "create 创建 Lease 对象；两个候选者同时创建，只有先到的成功",
    },
    async (t) => {
      const scene = new LockScene(t);
      const record = (holderIdentity: string) => ({ holderIdentity, leaseDurationSeconds: 15 });
      const outcomes = [
        await scene.outcome(() => scene.lock("cm-1").create(record("cm-1"))),
        await scene.outcome(() => scene.lock("cm-2").create(record("cm-2"))),
      ];
      const { metadata, spec } = scene.lease ?? {};
      t.expect([...outcomes, { name: metadata?.name, spec }], {
        en: "cm-1 and cm-2 both found no lease and call create. The two outcomes, and the stored Lease",
        zh: "cm-1 和 cm-2 都发现没有 Lease，于是都调用 create。两次调用的结果，以及存下来的 Lease",
      }).toEqual(["done", "AlreadyExists", { name: leaseName, spec: record("cm-1") }]);
    },
  );

  lab.test(
    "lock.conflict",
    {
      en: "Two who have read the same lease cannot both write it",
      zh: "两个候选者读到同一个 Lease，只有一个能写成功",
    },
    async (t) => {
      const scene = new LockScene(t);
      await scene.put({ holderIdentity: "cm-0" });
      const [first, second] = [scene.lock("cm-1"), scene.lock("cm-2")];
      await scene.outcome(() => first.get());
      await scene.outcome(() => second.get());
      const outcomes = [
        await scene.outcome(() => first.update({ holderIdentity: "cm-1" })),
        await scene.outcome(() => second.update({ holderIdentity: "cm-2" })),
      ];
      t.expect([...outcomes, `held by ${scene.lease?.spec?.holderIdentity}`], {
        en: "Both have read that the lease is cm-0's. Now both write their own name into it. If both succeeded, both would lead. So send the Lease with the resourceVersion that was read",
        zh: "两个都读到 Lease 属于 cm-0，现在都要把自己的名字写进去。如果都成功，就会有两个 Leader。所以要带上读到的 resourceVersion",
      }).toEqual(["done", "Conflict", "held by cm-1"]);
      t.expect(await scene.outcome(() => second.update({ holderIdentity: "cm-2" })), {
        en: "cm-2 repeats its update without reading first",
        zh: "cm-2 没有重新读取，就再次更新",
      }).toBe("Conflict");
      t.expect(
        [
          await scene.outcome(() => second.get()),
          await scene.outcome(() => second.update({ holderIdentity: "cm-2" })),
        ],
        {
          en: "cm-2 reads the lease again, and then updates it. Each get must ask the server, and keep the new version",
          zh: "cm-2 重新读取 Lease，然后更新。每次 get 都要请求服务端，并保存新的版本",
        },
      ).toEqual([{ holderIdentity: "cm-1" }, "done"]);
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
        await scene.outcome(() => lock.create({ holderIdentity: "cm-1" })),
        ...(await scene.each(renewals, (renewTime) =>
          lock.update({ holderIdentity: "cm-1", renewTime }),
        )),
      ];
      t.expect(outcomes, {
        en: "create, update and update by the same candidate. Each answer of the server carries the new resourceVersion: the next update needs it",
        zh: "同一个候选者依次 create、update、update。服务端每次响应都带着新的 resourceVersion，下一次 update 要用它",
      }).toEqual(["done", "done", "done"]);
    },
  );

  lab.test(
    "lock.metadata",
    {
      en: "An update leaves labels and annotations alone",
      zh: "更新时不动标签和注解",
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
          en: "A user has added a label to the Lease. What it looks like after cm-1 has taken it. An update replaces the whole object, so send back what you have read, with a new spec",
          zh: "有人给 Lease 对象打了标签。cm-1 拿到它之后的样子。更新会替换整个对象，所以把读到的对象换上新的 spec 再发回去",
        },
      ).toEqual({ labels: { team: "platform" }, holder: "cm-1" });
      t.expect(
        { annotations: scene.lease?.metadata?.annotations, spec: scene.lease?.spec },
        {
          en: 'The annotations and the spec after update({ holderIdentity: "cm-1" }). The record replaces the whole spec',
          zh: 'update({ holderIdentity: "cm-1" }) 之后的注解和 spec。传入的记录会替换整个 spec',
        },
      ).toEqual({ annotations: { team: "platform" }, spec: { holderIdentity: "cm-1" } });
    },
  );
}

/** Locks of the student's, which speak to an API server without a network. */
class LockScene {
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
