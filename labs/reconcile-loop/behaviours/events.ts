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
      t.expect(scene.pods.length, {
        en: "Pods after kubectl delete pod web-b",
        zh: "执行 kubectl delete pod web-b 之后的 Pod 个数",
      }).toBe(3);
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
      t.expect(scene.pods.length, {
        en: "Pods after web-b was deleted once, and the controller was told three times",
        zh: "web-b 只删除了一次，控制器却收到三次通知。最终的 Pod 个数",
      }).toBe(3);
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
      t.expect(scene.pods.length, {
        en: "Pods after the controller missed that web-b was deleted, and then heard that web-a has a new label",
        zh: "控制器错过了 web-b 被删除的事件，之后得知 web-a 多了一个标签，此时的 Pod 个数",
      }).toBe(3);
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
      t.expect(scene.pods.length, {
        en: "Pods in the end. web was scaled to 5, two pods were deleted, and web was scaled to 2, but all of these events reached the controller late",
        zh: "扩容到 5、删除两个 Pod、再缩容到 2，控制器很晚才得知这一切，最后的 Pod 个数",
      }).toBe(2);
    },
  );

  lab.test(
    "events.random",
    {
      en: "Whatever happens to the events, the number is right in the end",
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
  t.expect(scene.pods.length, {
    en: "Pods in the end, when 3 are wanted",
    zh: "想要 3 个 Pod，最后的个数",
  }).toBe(3);
}
