import type { Pod } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { Recorder } from "@/labs/world/pod-watch/recorder";
import type { World } from "@/labs/world/pod-watch/scene";
import { starting } from "./starting";
import type { Builder } from "./student";

/** The options of an informer whose server never responds. */
function silent({ clock, random }: Simulation): Omit<World, "log"> {
  return {
    listerWatcher: { list: () => new Promise(() => {}), watch: () => new Promise(() => {}) },
    clock,
    random,
  };
}

export function handlerTests(lab: Builder): void {
  lab.test(
    "informer.late-handler",
    {
      en: "A handler that is added late first gets all existing objects, then every change",
      zh: "后来加入的处理函数先收到已有对象，再收到每次变化",
    },
    async (t) => {
      const { scene, storage, recorders, add } = starting(t, { handlers: ["default"] });
      const idle = new t.student.shared_informer.SharedInformer<Pod>(silent(scene.sim));
      t.expect(idle.hasSynced(), {
        en: "hasSynced() should be false before the informer starts",
        zh: "Informer 启动之前，hasSynced() 应为 false",
      }).toBe(false);
      storage.create("db");
      await scene.sim.advance(1_000);
      for (const recorder of recorders) recorder.take();
      let registration: { hasSynced(): boolean } | undefined;
      scene.act("a second handler; web is updated", () => {
        registration = add(0);
        storage.update("web");
      });
      const early = registration?.hasSynced();
      await scene.sim.advance(100);
      t.expect(
        recorders.map((recorder) => recorder.take()),
        {
          en: 'The store had web@101 and db@102 when a second handler was added, and "web" was updated right after. Only the new handler should get the existing objects, and both should get the update. Calls to each handler',
          zh: "存储里有 web@101 和 db@102 时加入了第二个处理函数，随即更新 web。只有新的处理函数应收到已有对象，两者都应收到更新。各自收到的通知",
        },
      ).toEqual([
        ["update web@101 to web@103"],
        ["add web@101 (initial)", "add db@102 (initial)", "update web@101 to web@103"],
      ]);
      t.expect(
        { immediately: early, "after 100 ms": registration?.hasSynced() },
        {
          en: "hasSynced() on the registration that addEventHandler returned should become true only after the new handler has received the existing objects",
          zh: "新的处理函数收到已有对象之后，注册句柄的 hasSynced() 才应为 true",
        },
      ).toEqual({ immediately: false, "after 100 ms": true });
    },
  );

  lab.test(
    "informer.during-list",
    {
      en: "A handler that is added in the middle of the first list gets each object once",
      zh: "首次 list 处理到一半时加入的处理函数，每个对象恰好收到一次",
    },
    async (t) => {
      const { scene, storage, recorders, add } = starting(t, { handlers: [], beforePop: 100 });
      storage.create("db");
      await scene.sim.advance(150);
      const registration = add(0);
      await scene.sim.advance(10);
      const early = registration.hasSynced();
      await scene.sim.advance(100);
      t.expect(recorders[0]?.take(), {
        en: 'A handler was added during the first list, when "web" was in the store and "db" was still queued. It should get each object once, as an initial add. Calls to the handler',
        zh: "首次 list 处理到一半（web 已写入存储，db 还在排队）时加入了处理函数。它应收到每个对象的新增通知（属于初始列表），且各一次。收到的通知",
      }).toEqual(["add web@101 (initial)", "add db@102 (initial)"]);
      t.expect(
        { "while db is queued": early, afterward: registration.hasSynced() },
        {
          en: 'The registration\'s hasSynced() should be false until "db" has been delivered',
          zh: "db 的通知送达之前，注册句柄的 hasSynced() 应为 false",
        },
      ).toEqual({ "while db is queued": false, afterward: true });
    },
  );

  lab.test(
    "informer.remove",
    { en: "A removed handler is no longer called", zh: "移除的处理函数不再得到通知" },
    async (t) => {
      const { scene, storage, recorders, add, informer } = starting(t, { handlers: ["default"] });
      await scene.sim.advance(100);
      const registration = add(0);
      await scene.sim.advance(100);
      for (const recorder of recorders) recorder.take();
      scene.act("remove the second handler, twice; update web", () => {
        informer.removeEventHandler(registration);
        informer.removeEventHandler(registration);
        storage.update("web");
      });
      await scene.sim.advance(100);
      t.expect(
        recorders.map((recorder) => recorder.take()),
        {
          en: "The second handler was removed, so only the first should get web@102. Calls to each handler",
          zh: "第二个处理函数已被移除，只有第一个应收到 web@102。各自收到的通知",
        },
      ).toEqual([["update web@101 to web@102"], []]);
      const slow = new Recorder(() => scene.sim.clock.sleep(100));
      const busy = informer.addEventHandler(slow);
      storage.update("web");
      await scene.sim.advance(50);
      scene.act("remove a busy handler", () => informer.removeEventHandler(busy));
      await scene.sim.advance(200);
      t.expect(slow.take(), {
        en: "A handler was removed while it was handling web@102. It should not get the pending web@103. Calls to the handler",
        zh: "处理函数在处理 web@102 时被移除，不应再收到等待中的 web@103。收到的通知",
      }).toEqual(["add web@102 (initial)"]);
    },
  );

  lab.test(
    "informer.stop",
    {
      en: "After stop no handler is called, run resolves, and no handler can be added",
      zh: "stop 之后不再通知，run 结束，也不能再加处理函数",
    },
    async (t) => {
      const { scene, storage, seconds, recorders, informer, add } = starting(t, {
        resyncPeriod: 2_000,
        handlers: ["default"],
      });
      const other = new t.student.shared_informer.SharedInformer<Pod>({
        ...silent(scene.sim),
        resyncPeriod: 2_000,
      });
      let ended = "running";
      void other.run().then(() => {
        ended = "resolved";
      });

      await scene.sim.advance(1_900);
      const slow = new Recorder(() => scene.sim.clock.sleep(1_000));
      informer.addEventHandler(slow);
      storage.update("web");
      await scene.sim.advance(600);
      t.expect(
        { run: ended, stopped: informer.isStopped() },
        {
          en: "Before stop(), run() should still be running and isStopped() should be false",
          zh: "stop() 之前，run() 应仍在运行，isStopped() 应为 false",
        },
      ).toEqual({ run: "running", stopped: false });

      seconds();
      for (const recorder of [...recorders, slow]) recorder.take();
      scene.act("stop, update web", () => {
        informer.stop();
        other.stop();
        storage.update("web");
      });
      await scene.sim.advance(10_000);

      let thrown = "nothing";
      try {
        add(0);
      } catch {
        thrown = "an error";
      }
      t.expect(
        { heard: recorders[0]?.take(), run: ended, stopped: informer.isStopped(), thrown },
        {
          en: "After stop(), no handler should be called, run() should resolve, isStopped() should be true, and adding a handler should throw",
          zh: "stop() 之后，不应再调用处理函数，run() 应当结束，isStopped() 应为 true，添加处理函数应抛出错误",
        },
      ).toEqual({ heard: [], run: "resolved", stopped: true, thrown: "an error" });
      t.expect(slow.take(), {
        en: "A slow handler had pending notifications when stop() was called. They should not be delivered. Calls to the handler after stop()",
        zh: "调用 stop() 时，一个慢的处理函数还有通知在等待，这些通知不应再送达。此后收到的通知",
      }).toEqual([]);
      t.expect(scene.server.watches, {
        en: "stop() should close the watch. Watches still open on the server",
        zh: "stop() 应关闭 watch。服务端仍然打开的 watch 数",
      }).toBe(0);

      const unstarted = new t.student.shared_informer.SharedInformer<Pod>(silent(scene.sim));
      unstarted.stop();
      t.expect(unstarted.isStopped(), {
        en: "isStopped() should be true after stop(), even if run() was never called",
        zh: "即使从未调用 run()，stop() 之后 isStopped() 也应为 true",
      }).toBe(true);
    },
  );
}
