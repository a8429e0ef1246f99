import { expectPods } from "./counts";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

/** Stage 3: the events that a controller hears of are hints. What counts is what is there. */
export function eventTests(lab: Builder): void {
  lab.test(
    "events.deleted",
    { en: "A pod is deleted, and its event arrives", zh: "Pod 被删除，事件正常到达" },
    async (t) => {
      const scene = await Scene.of(t);
      await scene.deletePod("web-b");
      await scene.rest();
      expectPods(t, scene, 3, {
        en: "Someone deleted web-b, and your controller got the event.",
        zh: "有人删除了 web-b，控制器也收到了事件。",
      });
    },
  );

  lab.test(
    "events.repeated",
    { en: "The same event arrives three times", zh: "同一个事件到达三次" },
    async (t) => {
      const scene = await Scene.of(t);
      scene.controller.post = (events) => events.flatMap((event) => [event, event, event]);
      await scene.deletePod("web-b");
      await scene.rest();
      expectPods(t, scene, 3, {
        en: "web-b was deleted once, but your controller got the event three times.",
        zh: "web-b 只被删除了一次，控制器却收到了三次删除事件。",
      });
    },
  );

  lab.test(
    "events.lost",
    {
      en: "An event is lost, and the next one is about something else",
      zh: "一个事件丢失了，下一个事件与它无关",
    },
    async (t) => {
      const scene = await Scene.of(t);
      scene.controller.post = (events) => events.filter(({ type }) => type !== "DELETED");
      await scene.deletePod("web-b");
      await scene.rest();
      await scene.labelPod("web-a");
      await scene.rest();
      expectPods(t, scene, 3, {
        en: "web-b was deleted, and that event was lost. Later your controller got an event about a new label on web-a.",
        zh: "web-b 被删除，但这个事件丢失了。后来 web-a 多了一个标签，控制器收到了这个事件。",
      });

      await scene.deletePod("web-c");
      await scene.rest();
      await scene.labelReplicaSet();
      await scene.rest();
      expectPods(t, scene, 3, {
        en: "web-c was deleted, and that event was lost. Later your controller got an event about a new label on the ReplicaSet.",
        zh: "web-c 被删除，但这个事件丢失了。后来 ReplicaSet 多了一个标签，控制器收到了这个事件。",
      });
    },
  );

  lab.test(
    "events.late",
    { en: "Events arrive late and in the wrong order", zh: "事件迟到，而且顺序颠倒" },
    async (t) => {
      const scene = await Scene.of(t);
      scene.controller.held = true;
      scene.controller.post = (events) => [...events].reverse();
      await scene.scale(5);
      await scene.deletePod("web-a");
      await scene.deletePod("web-b");
      await scene.scale(2);
      await scene.rest();
      scene.controller.release();
      await scene.rest();
      expectPods(t, scene, 2, {
        en: "Someone scaled the ReplicaSet to 5, deleted two pods and scaled to 2. Your controller got these events late, and in reverse order.",
        zh: "有人先扩容到 5 个，又删除两个 Pod，再缩容到 2 个。控制器很晚才收到这些事件，而且顺序是反的。",
      });
    },
  );

  lab.test(
    "events.random",
    {
      en: "The pod count converges despite lost and repeated events",
      zh: "无论事件丢失还是重复，最后的个数都正确",
    },
    (t) => t.seeds(3, (seed) => randomEvents(t, seed)),
  );
}

/** People delete pods and add others while events get lost and come twice; only the very last event is sure to arrive. */
async function randomEvents(t: Context, seed: number): Promise<void> {
  const scene = await Scene.of(t, { seed });
  const { random } = scene.sim;
  scene.controller.post = (events) =>
    events.flatMap((event) => Array.from({ length: random.int(0, 2) }, () => event));
  for (let i = 0; i < 6; i++) {
    const victim = scene.names[0];
    if (victim !== undefined && random.next() < 0.6) await scene.deletePod(victim);
    else await scene.addPod(`web-extra-${i}`);
    await scene.rest(random.int(0, 20));
  }
  await scene.rest();
  scene.controller.post = (events) => events;
  await scene.addPod("web-last");
  await scene.rest();
  expectPods(t, scene, 3, {
    en: "Pods were added and deleted at random. Some events were lost or repeated, but the last one did arrive.",
    zh: "测试随机增删了几个 Pod，其间有的事件丢失，有的重复，但最后一个事件正常送达。",
  });
}
