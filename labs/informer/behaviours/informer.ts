import type { Indexers, Pod } from "@reconcile/api";
import { expired } from "@/labs/world/pod-watch/api-server";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import { show, showAll } from "@/labs/world/pod-watch/pods";
import { Scene } from "@/labs/world/pod-watch/scene";
import { Storage } from "@/labs/world/pod-watch/storage";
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
        en: "The server has web@101 and db@102 when the informer starts. What the handler is called with",
        zh: "Informer 启动时服务端有 web@101 和 db@102。处理函数得到的内容",
      }).toEqual(["add web@101 (initial)", "add db@102 (initial)"]);
      scene.act("create api, update web, delete db", () => {
        storage.create("api");
        storage.update("web", { node: "n2" });
        storage.delete("db");
      });
      await scene.sim.advance(100);
      t.expect(recorder.take(), {
        en: "Then api is created, web updated and db deleted. What the handler is called with",
        zh: "之后创建 api，更新 web，删除 db。处理函数得到的内容",
      }).toEqual(["add api@103", "update web@101 to web@104", "delete db@105"]);
      t.expect(showAll(informer.getIndexer().list()), {
        en: "getIndexer().list()",
        zh: "getIndexer().list()",
      }).toEqual(["api@103", "web@104"]);
      t.expect(showAll(informer.getIndexer().byIndex("node", "n2")), {
        en: 'getIndexer().byIndex("node", "n2")',
        zh: 'getIndexer().byIndex("node", "n2")',
      }).toEqual(["web@104"]);
      t.expect(recorder.problem ?? "none", {
        en: "an impossible object",
        zh: "处理函数得到的、不可能出现的对象",
      }).toBe("none");
    },
  );

  lab.test(
    "informer.has-synced",
    {
      en: "hasSynced becomes true when the whole first list is in the store",
      zh: "首次 list 的对象全部写入存储后，hasSynced 才变为 true",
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
        en: "Here each pop takes 100 ms, and each handler call takes a second. The store and both hasSynced() over time",
        zh: "这里每次 pop 需要 100 ms，处理函数每次调用需要一秒。存储和两个 hasSynced() 的变化过程",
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
      zh: "慢的处理函数既不拖累存储，也不拖累别的处理函数",
    },
    async (t) => {
      const { scene, storage, recorders, registrations, informer } = starting(t, {
        handlers: [10_000, 0],
      });
      await scene.sim.advance(100);
      t.expect(
        registrations.map((registration) => registration.hasSynced()),
        {
          en: "hasSynced() of a slow handler and of a fast one, 100 ms after the start",
          zh: "启动 100 ms 之后，慢的和快的处理函数各自的 hasSynced()",
        },
      ).toEqual([false, true]);
      scene.act("five updates of web", () => {
        for (let i = 0; i < 5; i++) storage.update("web");
      });
      await scene.sim.advance(100);
      t.expect(show(informer.getIndexer().getByKey("default/web")), {
        en: "web was updated five times, and one handler takes 10 s for each call. web in the store",
        zh: "web 更新了五次，其中一个处理函数每次要 10 s。存储里的 web",
      }).toBe("web@107");
      t.expect(
        recorders.map(({ heard }) => heard.length),
        {
          en: "How many calls the two handlers have received by then: the slow one just the first, the fast one all",
          zh: "此时两个处理函数得到的通知数：慢的只有第一个，快的已得到全部",
        },
      ).toEqual([1, 7]);
      await scene.sim.advance(100_000);
      t.expect(recorders[0]?.heard ?? [], {
        en: "The slow handler's calls in the end. It must get every change, in order",
        zh: "慢的那个最终也按顺序得到每一次变化",
      }).toEqual(recorders[1]?.heard ?? []);
    },
  );

  lab.test(
    "informer.missed-deletion",
    {
      en: "The next list reveals a deletion that the watch missed",
      zh: "漏掉的删除，由下一次 list 发现",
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
        en: "What the handler was called with. web's last state is unknown, so it gets a tombstone { key, obj } with the last state that the informer saw",
        zh: "处理函数得到的内容。web 删除时的状态已无从得知：墓碑 { key, obj } 里是最后已知的状态",
      }).toEqual(["delete tombstone of web@101", "update db@102 to db@104"]);
      t.expect(showAll(informer.getIndexer().list()), { en: "The store", zh: "存储" }).toEqual([
        "db@104",
      ]);
    },
  );

  lab.test(
    "informer.list-over-queue",
    {
      en: "After a list, handlers are called for every object, changed or not, but first for everything that was queued",
      zh: "重新 list 之后，无论变没变，每个对象都会通知；在此之前先通知队列里已有的变化",
    },
    async (t) => {
      const { scene, storage, recorder } = starting(t, { beforePop: 3_000 });
      await scene.sim.advance(10_000);
      recorder.take();
      scene.act("update db; delete web and create it again; then a new list", () => {
        storage.update("db");
        storage.delete("web");
        storage.create("web");
      });
      scene.sim.at(scene.sim.now + 10, () => scene.server.fail(expired));
      await scene.sim.advance(10_000);
      t.expect(recorder.take(), {
        en: "web was deleted (104) and created again (105). Before these changes were popped, a list arrived with web@105 and db@103. What the handler was called with",
        zh: "web 在 104 删除、在 105 重新创建；它们还没 pop 出来，带有 web@105 和 db@103 的 list 就到了。处理函数得到的内容",
      }).toEqual([
        "update db@102 to db@103",
        "delete web@104",
        "add web@105",
        "update web@105 to web@105",
        "update db@103 to db@103",
      ]);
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
        en: "Whether run() has resolved before stop()",
        zh: "stop() 之前 run() 是否已经结束",
      }).toBe("not");
      recorder.take();
      scene.act("stop, then update web", () => {
        informer.stop();
        other.stop();
        storage.update("web");
      });
      await scene.sim.advance(10_000);
      t.expect(
        { heard: recorder.take(), run: ended },
        {
          en: "web@103 was written after stop(). What the handler was called with, and whether run() of a second informer resolved when it was stopped",
          zh: "web@103 在 stop() 之后写入。处理函数得到的内容，以及另一个被停止的 Informer 的 run() 是否结束",
        },
      ).toEqual({ heard: [], run: "resolved" });
      let thrown = "nothing";
      try {
        informer.addEventHandler(new Recorder());
      } catch {
        thrown = "an error";
      }
      t.expect(thrown, {
        en: "What addEventHandler throws after stop()",
        zh: "stop() 之后，addEventHandler 抛出的错误",
      }).toBe("an error");
      const busy = starting(t, { handlers: [1_000, 1_000] });
      await busy.scene.sim.advance(100);
      busy.scene.act("stop", () => busy.informer.stop());
      await busy.scene.sim.advance(2_000);
      t.expect(
        busy.recorders.map(({ heard }) => heard),
        {
          en: "stop() was called while two handlers were busy with web, and db was waiting. What each was called with",
          zh: "两个处理函数正在处理 web、db 还在等待时调用了 stop()。各自得到的内容",
        },
      ).toEqual([["add web@101 (initial)"], ["add web@101 (initial)"]]);
      t.expect(busy.scene.server.watches, {
        en: "How many watches are still open on the server after stop()",
        zh: "stop() 之后，服务端仍然打开的 watch 数",
      }).toBe(0);
    },
  );
}
