import type { Indexers, Pod } from "@reconcile/api";
import { expired } from "@/labs/world/pod-watch/api-server";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { show, showAll } from "@/labs/world/pod-watch/pods";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
import { expectEach } from "@/labs/world/testing/expect-each";
import { thrownBy } from "./indexer";
import type { Builder, Context } from "./student";

const byNode: Indexers<Pod> = {
  node: ({ spec }) => (spec?.nodeName === undefined ? [] : [spec.nodeName]),
};

interface Setting {
  /** How long the handlers take for each call, in ms; one handler that takes no time unless given. */
  readonly handlers?: readonly number[];
  readonly beforePop?: number;
}

/** An informer of web@101 on n1 and db@102, that has not run yet. */
function starting(t: Context, { handlers = [0], beforePop }: Setting = {}) {
  const storage = new Storage();
  storage.create("web", { node: "n1" });
  storage.create("db");
  const recorders: Recorder[] = [];
  const registrations: { hasSynced(): boolean }[] = [];
  const scene = new Scene(
    t.sim(),
    (world) => {
      const informer = new t.student.informer.Informer<Pod>({
        ...world,
        indexers: byNode,
        ...(beforePop === undefined ? {} : { beforePop: () => world.clock.sleep(beforePop) }),
      });
      for (const ms of handlers) {
        const recorder = new Recorder(ms === 0 ? undefined : () => world.clock.sleep(ms));
        recorders.push(recorder);
        registrations.push(informer.addEventHandler(recorder));
      }
      return informer;
    },
    { storage },
  );
  const [recorder] = recorders as [Recorder];
  return { scene, storage, recorder, recorders, registrations, informer: scene.subject };
}

export function informerTests(lab: Builder): void {
  lab.test(
    "informer.initial",
    {
      en: "Handlers are called for all existing objects, then for every change",
      zh: "处理函数先收到已有的对象，再收到之后的变化",
    },
    async (t) => {
      const { scene, storage, recorder, informer } = starting(t);
      await scene.sim.advance(100);
      t.expect(recorder.take(), {
        en: "The server has web@101 and db@102 when the informer starts. The handler should get an add for each, with isInInitialList set to true",
        zh: "Informer 启动时服务端有 web@101 和 db@102。处理函数应收到两者的新增通知，且 isInInitialList 为 true",
      }).toEqual(["add web@101 (initial)", "add db@102 (initial)"]);
      scene.act("create api, update web, delete db", () => {
        storage.create("api");
        storage.update("web", { node: "n2" });
        storage.delete("db");
      });
      await scene.sim.advance(100);
      t.expect(recorder.take(), {
        en: "api is created, web is updated and db is deleted. The handler should be called for each change",
        zh: "创建 api、更新 web、删除 db 之后，处理函数应收到每一次变化",
      }).toEqual(["add api@103", "update web@101 to web@104", "delete db@105"]);
      t.expect(showAll(informer.getIndexer().list()), {
        en: "getIndexer().list() should return the current pods",
        zh: "getIndexer().list() 应返回当前的 Pod",
      }).toEqual(["api@103", "web@104"]);
      t.expect(showAll(informer.getIndexer().byIndex("node", "n2")), {
        en: 'getIndexer().byIndex("node", "n2") should return the updated web',
        zh: 'getIndexer().byIndex("node", "n2") 应返回更新后的 web',
      }).toEqual(["web@104"]);
      t.expect(recorder.problem ?? "none", {
        en: "The handler received a notification that is inconsistent with the earlier ones",
        zh: "处理函数收到了与之前的通知矛盾的内容",
      }).toBe("none");
    },
  );

  lab.test(
    "informer.has-synced",
    {
      en: "hasSynced becomes true when the whole first list is in the store",
      zh: "首次 list 的对象全部写入本地缓存后，hasSynced 才变为 true",
    },
    async (t) => {
      const { scene, registrations, informer } = starting(t, { handlers: [1_000], beforePop: 100 });
      const said: string[] = [];
      const look = () =>
        said.push(
          `${showAll(informer.getIndexer().list()).length} in the store: informer ${String(informer.hasSynced())}, handler ${String(registrations[0]?.hasSynced())}`,
        );
      for (const ms of [50, 100, 100, 1_000, 1_000]) {
        await scene.sim.advance(ms);
        look();
      }
      t.expect(said, {
        en: "Each pop takes 100 ms, and each handler call takes 1 s. The informer should sync once the whole list is stored, and the handler should sync once it has processed the list",
        zh: "每次 pop 耗时 100 ms，每次调用处理函数耗时 1 秒。list 中的对象全部写入本地缓存后，Informer 才算已同步；处理函数处理完这些对象后，它自己才算已同步",
      }).toEqual([
        "0 in the store: informer false, handler false",
        "1 in the store: informer false, handler false",
        "2 in the store: informer true, handler false",
        "2 in the store: informer true, handler false",
        "2 in the store: informer true, handler true",
      ]);
    },
  );

  lab.test(
    "informer.slow-handler",
    {
      en: "A slow handler delays neither the store nor other handlers",
      zh: "慢的处理函数既不拖累本地缓存，也不拖累别的处理函数",
    },
    async (t) => {
      const { scene, storage, recorders, registrations, informer } = starting(t, {
        handlers: [10_000, 0],
      });
      await scene.sim.advance(100);
      expectEach(
        t,
        registrations.map((registration) => registration.hasSynced()),
        {
          en: "After 100 ms, the first (slow) handler should not have synced, but the second (fast) one should",
          zh: "启动 100 ms 后，第一个（慢的）处理函数应尚未同步，第二个（快的）应已同步",
        },
        [
          { en: "hasSynced() of the slow handler", zh: "慢的处理函数的 hasSynced()" },
          { en: "hasSynced() of the fast handler", zh: "快的处理函数的 hasSynced()" },
        ],
      ).toEqual([false, true]);
      scene.act("five updates of web", () => {
        for (let i = 0; i < 5; i++) storage.update("web");
      });
      await scene.sim.advance(100);
      t.expect(show(informer.getIndexer().getByKey("default/web")), {
        en: "web was updated five times. The store should have the latest version, even though one handler takes 10 s per call",
        zh: "web 更新了五次。即使有一个处理函数每次耗时 10 秒，本地缓存里也应是最新版本",
      }).toBe("web@107");
      expectEach(
        t,
        recorders.map(({ heard }) => heard.length),
        {
          en: "By now, the slow handler should have received one call, and the fast one all seven",
          zh: "此时慢的处理函数应只收到一个通知，快的应已收到全部七个",
        },
        [
          { en: "Calls of the slow handler", zh: "慢的处理函数收到的通知数" },
          { en: "Calls of the fast handler", zh: "快的处理函数收到的通知数" },
        ],
      ).toEqual([1, 7]);
      await scene.sim.advance(100_000);
      t.expect(recorders[0]?.heard ?? [], {
        en: "The slow handler should eventually receive every change, in order",
        zh: "慢的处理函数最终也应按顺序收到每一次变化",
      }).toEqual(recorders[1]?.heard ?? []);
    },
  );

  lab.test(
    "informer.missed-deletion",
    {
      en: "A relist reveals a deletion that the watch missed",
      zh: "重新 list 能发现 watch 漏掉的删除",
    },
    async (t) => {
      const { scene, storage, recorder, informer } = starting(t);
      await scene.sim.advance(100);
      recorder.take();
      scene.act("the watch breaks; web is deleted, db updated, and the history compacted", () => {
        scene.server.fail(expired);
        storage.delete("web");
        storage.update("db");
        storage.compact();
      });
      await scene.sim.advance(5_000);
      t.expect(recorder.take().sort(), {
        en: "The watch missed web's deletion. After the relist, the handler should get a tombstone with the last state that the informer saw",
        zh: "watch 漏掉了 web 的删除。重新 list 之后，处理函数应收到一个墓碑，里面是最后已知的状态",
      }).toEqual(["delete tombstone of web@101", "update db@102 to db@104"]);
      t.expect(showAll(informer.getIndexer().list()), {
        en: "After the relist, the store should match the server",
        zh: "重新 list 之后，本地缓存应与服务端一致",
      }).toEqual(["db@104"]);
    },
  );

  lab.test(
    "informer.list-over-queue",
    {
      en: "A relist notifies handlers of every object, after the changes that were already queued",
      zh: "重新 list 后，每个对象都会产生一个通知，排在已入队的变化之后",
    },
    async (t) => {
      const { scene, storage, recorder, recorders } = starting(t, {
        handlers: [0, 15_000],
        beforePop: 3_000,
      });
      await scene.sim.advance(10_000);
      const initial = recorder.take();
      scene.act("update db; delete web and create it again; then a new list", () => {
        storage.update("db");
        storage.delete("web");
        storage.create("web");
      });
      scene.sim.at(scene.sim.now + 10, () => scene.server.fail(expired));
      await scene.sim.advance(10_000);
      const heard = recorder.take();
      t.expect(heard, {
        en: "web was deleted and recreated, and a relist arrived before those changes were popped. The handler should get the queued changes as well as an update for each listed object",
        zh: "web 被删除又重建，这些变化还没出队，新的 list 就到了。处理函数应收到已入队的变化，以及 list 中每个对象的一次更新",
      }).toEqual([
        "update db@102 to db@103",
        "delete web@104",
        "add web@105",
        "update web@105 to web@105",
        "update db@103 to db@103",
      ]);
      await scene.sim.advance(100_000);
      t.expect(recorders[1]?.take(), {
        en: "A second, slow handler had not synced when the relist arrived. Every notification goes to all listeners, so it should get the same calls as the first",
        zh: "重新 list 时，第二个（慢的）处理函数还没有同步。每条通知都要交给所有监听器，所以它收到的调用应与第一个相同",
      }).toEqual([...initial, ...heard]);
    },
  );

  lab.test(
    "informer.stop",
    { en: "stop ends everything, and run resolves", zh: "stop 停掉所有部件，run 随之结束" },
    async (t) => {
      const { scene, storage, recorder, informer } = starting(t);
      const other = new t.student.informer.Informer<Pod>({
        listerWatcher: { list: () => new Promise(() => {}), watch: () => new Promise(() => {}) },
        clock: scene.sim.clock,
        random: scene.sim.random,
      });
      other.addEventHandler(new Recorder());
      let ended = "not";
      void other.run().then(() => {
        ended = "resolved";
      });

      await scene.sim.advance(100);
      t.expect(ended, {
        en: "run() should not resolve before stop() is called",
        zh: "调用 stop() 之前，run() 不应结束",
      }).toBe("not");

      recorder.take();
      scene.act("stop, then update web", () => {
        informer.stop();
        other.stop();
        storage.update("web");
      });
      await scene.sim.advance(10_000);
      t.expect(recorder.take(), {
        en: "After stop(), the handler should get no more calls",
        zh: "stop() 之后，处理函数不应再被调用",
      }).toEqual([]);
      t.expect(ended, {
        en: "After stop(), run() should resolve. It waits for the controller and the listeners, so all of them must be stopped",
        zh: "stop() 之后 run() 应结束。它要等待 controller 和各个监听器，所以它们都必须停止",
      }).toBe("resolved");
      t.expect(
        thrownBy(() => informer.addEventHandler(new Recorder())),
        {
          en: "addEventHandler should throw after stop()",
          zh: "stop() 之后，addEventHandler 应抛出错误",
        },
      ).toBe("an error");

      const busy = starting(t, { handlers: [1_000, 1_000] });
      await busy.scene.sim.advance(100);
      busy.scene.act("stop", () => busy.informer.stop());
      await busy.scene.sim.advance(2_000);
      t.expect(
        busy.recorders.map(({ heard }) => heard),
        {
          en: "stop() was called while two handlers were processing web. Neither should then receive db",
          zh: "两个处理函数正在处理 web 时调用了 stop()，它们都不应再收到 db",
        },
      ).toEqual([["add web@101 (initial)"], ["add web@101 (initial)"]]);
      t.expect(busy.scene.server.watches, {
        en: "stop() should close the watch. Watches still open on the server",
        zh: "stop() 应关闭 watch。服务端仍然打开的 watch 数",
      }).toBe(0);
    },
  );

  lab.test(
    "informer.own-listeners",
    {
      en: "Every registration has its own listener, and an informer needs none",
      zh: "每次注册都有自己的监听器，Informer 也可以没有处理函数",
    },
    async (t) => {
      for (const count of [0, 3]) {
        const storage = new Storage();
        const recorder = new Recorder();
        const registrations: { hasSynced(): boolean }[] = [];
        const scene = new Scene(
          t.sim(),
          (world) => {
            const informer = new t.student.informer.Informer<Pod>(world);
            for (let i = 0; i < count; i++) registrations.push(informer.addEventHandler(recorder));
            return informer;
          },
          { storage },
        );
        const informer = scene.subject;
        await scene.sim.advance(100);
        t.expect(
          [informer, ...registrations].every((one) => one.hasSynced()),
          {
            en: "The first list was empty, so the informer and all its handlers should have synced",
            zh: "首次 list 为空，Informer 和它的所有处理函数都应已同步",
          },
        ).toBe(true);
        scene.act("create web", () => storage.create("web"));
        await scene.sim.advance(100);
        t.expect(showAll(informer.getIndexer().list()), {
          en: `The informer has ${count} handlers, and web was created. It should be in the store`,
          zh: `Informer 有 ${count} 个处理函数，web 已创建，它应出现在本地缓存里`,
        }).toEqual(["web@101"]);
        t.expect(recorder.take().length, {
          en: `One handler was added ${count} times, and web was created. Every listener should get the notification. Number of calls`,
          zh: `同一个处理函数注册了 ${count} 次，随后创建了 web。每个监听器都应收到通知。调用次数`,
        }).toBe(count);
        informer.stop();
        t.expect(
          thrownBy(() => informer.addEventHandler(recorder)),
          {
            en: "addEventHandler should throw right after stop(), even though run() has not resolved yet",
            zh: "stop() 之后 addEventHandler 应立即抛出异常，即使 run() 还没有结束",
          },
        ).toBe("an error");
      }
    },
  );
}
