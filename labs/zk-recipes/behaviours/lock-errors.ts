import type { ZooKeeper } from "@reconcile/api";
import { withCalls } from "./calls";
import { LockScene } from "./queue";
import type { Builder } from "./student";

/** Stage 6: calls that fail while another client holds the lock. */
export function lockErrorTests(lab: Builder): void {
  lab.test(
    "lock.lost-in-queue",
    {
      en: "After ConnectionLoss, a client recognizes its own znode among the others",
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
        { holders: [...scene.holders], znodes: paths.length },
        {
          en: 'While "a" held the lock, two create calls by "b" failed with ConnectionLoss, but the second call did create a znode. Client "a" should keep the lock, and each client should have exactly one znode',
          zh: "a 持有锁期间，b 的 create 两次遇到 ConnectionLoss，但第二次其实创建了节点。锁应仍归 a，两个客户端应各有一个节点",
        },
      ).toEqual({ holders: ["a"], znodes: 2 });
      t.expect([a.lock.node, b.lock.node], {
        en: 'Each client should keep the path of its own znode in this.node. The paths of "a" and "b"',
        zh: "每个客户端都应把自己节点的路径存在 this.node 中。a 和 b 存的路径",
      }).toEqual(paths.sort());
      await scene.release(a);
      t.expect([...scene.holders], {
        en: 'After "a" releases the lock, "b" should hold it',
        zh: "a 释放之后，锁应归 b",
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
          en: 'Client "b" waited for "a" to release the lock. Its lock() call should return normally only if none of its calls failed with SessionExpired. Whether lock() returned',
          zh: "b 在等 a 释放锁。只有 b 的调用都没有遇到 SessionExpired，lock() 才应正常返回。是否正常返回",
        }).toBe(calls.failed === undefined);
      });
    },
  );
}
