import type { ZooKeeper } from "@reconcile/api";
import { withCalls } from "./calls";
import { LockScene } from "./queue";
import type { Builder } from "./student";

/** Stage 6: calls that fail while another client holds the lock. */
export function lockErrorTests(lab: Builder): void {
  lab.test(
    "lock.lost-in-queue",
    {
      en: "After ConnectionLoss, a client tells its own znode from those of others",
      zh: "ConnectionLoss 之后，客户端要从别人的节点中分辨出自己的",
    },
    async (t) => {
      const { KeeperException } = t.student.keeper_exception;
      const scene = new LockScene(t);
      const a = scene.contender("a");
      await scene.queue(a);
      let attempts = 0;
      const flaky = (zk: ZooKeeper) =>
        withCalls(zk, {
          async create(path, data, mode) {
            if (++attempts > 2) return zk.create(path, data, mode);
            if (attempts === 2) await zk.create(path, data, mode);
            throw new KeeperException("ConnectionLoss", path);
          },
        });
      const b = scene.contender("b", "b-guid", flaky);
      await scene.queue(b);
      await scene.advance(5_000);
      const paths = scene.server.tree.getChildren("/lock").map((name) => `/lock/${name}`);
      t.expect(
        { holders: [...scene.holders], znodes: paths.sort() },
        {
          en: "a holds the lock. b's create fails twice with ConnectionLoss; the second one did create the znode. Who has the lock, and the znodes, which must be the node of a and the node of b",
          zh: "a 持有锁。b 的 create 两次因 ConnectionLoss 失败，其中第二次实际创建了节点。谁持有锁，以及现有的节点（应当正是 a 和 b 各自的 node）",
        },
      ).toEqual({ holders: ["a"], znodes: [a.lock.node ?? "", b.lock.node ?? ""] });
      await scene.release(a);
      t.expect([...scene.holders], {
        en: "Who has the lock after a has given it back",
        zh: "a 释放之后，谁持有锁",
      }).toEqual(["b"]);
    },
  );

  lab.test(
    "lock.expired",
    {
      en: "If the session has ended, lock() does not return as if it held the lock",
      zh: "会话结束后，lock() 不能像得到了锁那样正常返回",
    },
    (t) => {
      return t.failEachCall(async (calls) => {
        const { KeeperException } = t.student.keeper_exception;
        const scene = new LockScene(t);
        const a = scene.contender("a");
        await scene.queue(a);
        let refusals = 0;
        /** Once the session has ended, every later call fails too. */
        const alive = async (call: string) => {
          if (calls.failed === undefined && calls.next(`zk.${call}`) === undefined) return;
          // A client that retries forever is left waiting.
          if (++refusals > 20) await new Promise(() => {});
          throw new KeeperException("SessionExpired");
        };
        const b = scene.contender("b", "b-guid", (zk) =>
          withCalls(zk, {
            create: (...args) => alive("create").then(() => zk.create(...args)),
            getChildren: (...args) => alive("getChildren").then(() => zk.getChildren(...args)),
            exists: (...args) => alive("exists").then(() => zk.exists(...args)),
            getData: (...args) => alive("getData").then(() => zk.getData(...args)),
          }),
        );
        let returned = false;
        b.lock.lock().then(
          () => (returned = true),
          () => {},
        );
        await scene.advance(200);
        await scene.release(a);
        t.expect(returned, {
          en: "b waits behind a, and a gives the lock back. A call that fails does so with SessionExpired, as do all after it. Whether b's lock() returns, which means that b holds the lock",
          zh: "b 排在 a 后面，随后 a 释放锁。失败的调用以及之后的所有调用都抛出 SessionExpired。b 的 lock() 是否正常返回（返回就表示 b 持有锁）",
        }).toBe(calls.failed === undefined);
      });
    },
  );
}
