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
        en: "hasSynced() of an informer that has not started",
        zh: "尚未运行的 Informer 的 hasSynced()",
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
          en: "The store has web@101 and db@102. A second handler is added, and web is updated right after that. What the first and the second handler were called with",
          zh: "存储里有 web@101 和 db@102；加入第二个处理函数，随即更新 web。第一个和第二个分别得到的内容",
        },
      ).toEqual([
        ["update web@101 to web@103"],
        ["add web@101 (initial)", "add db@102 (initial)", "update web@101 to web@103"],
      ]);
      t.expect([early, registration?.hasSynced()], {
        en: "hasSynced() of the new registration: right after it was added, and 100 ms later",
        zh: "它的注册句柄的 hasSynced()：刚加入时，以及 100 ms 之后",
      }).toEqual([false, true]);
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
        en: "The first list has web@101 and db@102. A handler is added when web is in the store, and db is still queued. What it was called with",
        zh: "首次 list 有 web@101 和 db@102。web 已写入存储、db 还在队列里时加入处理函数。它得到的内容",
      }).toEqual(["add web@101 (initial)", "add db@102 (initial)"]);
      t.expect([early, registration.hasSynced()], {
        en: "hasSynced() of its registration while db is queued, and afterward",
        zh: "它的注册句柄的 hasSynced()：db 还在队列里时，以及之后",
      }).toEqual([false, true]);
    },
  );

  lab.test(
    "informer.remove",
    { en: "A handler that was removed is not called any more", zh: "移除的处理函数不再得到通知" },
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
          en: "What the two handlers were called with after web@102",
          zh: "web@102 之后，两个处理函数得到的内容",
        },
      ).toEqual([["update web@101 to web@102"], []]);
      const slow = new Recorder(() => scene.sim.clock.sleep(100));
      const busy = informer.addEventHandler(slow);
      storage.update("web");
      await scene.sim.advance(50);
      scene.act("remove a busy handler", () => informer.removeEventHandler(busy));
      await scene.sim.advance(200);
      t.expect(slow.take(), {
        en: "A handler was removed while it was busy with web@102, and web@103 was waiting. What it was called with",
        zh: "处理函数正在处理 web@102、web@103 还在等待时被移除。它得到的内容",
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
          en: "run() and isStopped() before stop()",
          zh: "stop() 之前的 run() 和 isStopped()",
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
          en: "10 s after stop(): the calls to the handler, run() of a second informer that was stopped, isStopped(), and what adding a handler threw",
          zh: "stop() 之后 10 s：得到的通知，另一个被停止的 Informer 的 run()，isStopped()，再加处理函数时抛出的错误",
        },
      ).toEqual({ heard: [], run: "resolved", stopped: true, thrown: "an error" });
      t.expect(slow.take(), {
        en: "A slow handler had notifications waiting when stop() was called. Its calls after that",
        zh: "调用 stop() 时，一个慢的处理函数还有通知在等待。此后它得到的内容",
      }).toEqual([]);
      t.expect(scene.server.watches, {
        en: "How many watches are still open on the server after stop()",
        zh: "stop() 之后，服务端仍然打开的 watch 数",
      }).toBe(0);
      const unstarted = new t.student.shared_informer.SharedInformer<Pod>(silent(scene.sim));
      unstarted.stop();
      t.expect(unstarted.isStopped(), {
        en: "isStopped() after stop(), if run() was never called",
        zh: "从未调用 run() 时，stop() 之后的 isStopped()",
      }).toBe(true);
    },
  );
}
