import { scene, type Item } from "@/lib/contract/scene";
import { podOf } from "../behaviours/node";
import { HandNode } from "./shared/hand-node";
import { places } from "./shared/places";

export default scene({
  layout: ["kubelet waits waits", "running waits waits"],
  phone: ["kubelet running", "waits waits"],
  places: {
    kubelet: places.kubelet,
    running: places.running,
    waits: { kind: "chart", label: { en: "Wait before each restart", zh: "每次重启前的等待" } },
  },
  links: ["kubelet > running"],
  controls: {
    after: {
      label: { en: "After the fix", zh: "修好之后" },
      options: [
        { value: "wait", label: { en: "wait", zh: "等着" } },
        { value: "replace", label: { en: "delete the pod", zh: "删除 Pod" } },
      ],
    },
  },
  async run({ show }, { after }) {
    const node = new HandNode();
    const podWith = (uid: string) => podOf("web", { app: "fails:1" }, { metadata: { uid } });
    let pod = podWith("first");
    const waits: Item[] = [];

    /** Syncs the pod once a second until a container starts, and returns the seconds that took. */
    const untilStarted = async (): Promise<number> => {
      let seconds = 0;
      for (; (await node.sync(pod)).length === 0; seconds++) node.wait(1_000);
      return seconds;
    };

    const crashAndRestart = async (): Promise<number> => {
      node.wait(500);
      const value = await untilStarted();
      waits.push({ id: `wait-${waits.length}`, label: `${value} s`, value });
      return value;
    };

    const state = async () => ({ running: (await node.draw(pod)).running, waits: [...waits] });
    const now = () => ({ time: node.clock.now() });

    await untilStarted();
    show(
      {
        en: "The database is down, so the app exits right after it starts.",
        zh: "数据库挂了，应用一启动就会退出。",
      },
      await state(),
      now(),
    );

    await crashAndRestart();
    show(
      {
        en: "The first crash may be bad luck. The restart is immediate.",
        zh: "第一次崩溃可能只是偶然，立即重启。",
      },
      await state(),
      now(),
    );

    let wait = await crashAndRestart();
    show(
      {
        en: `After the second crash, the kubelet waits ${wait} s.`,
        zh: `第二次崩溃后，kubelet 等了 ${wait} 秒。`,
      },
      await state(),
      now(),
    );

    while (waits.length < 7) wait = await crashAndRestart();
    show(
      {
        en: `Each crash doubles the wait, up to ${wait} s.`,
        zh: `每崩溃一次，等待时间就翻倍，最长 ${wait} 秒。`,
      },
      await state(),
      now(),
    );

    node.wait(500);
    show(
      {
        en: "The app crashes once more. Just then, you fix the database.",
        zh: "应用又崩溃了一次。恰好这时，你修好了数据库。",
      },
      { ...(await state()), kubelet: { note: "CrashLoopBackOff", tone: "warn" } },
      now(),
    );

    if (after === "replace") pod = podWith("second");
    const late = await untilStarted();
    show(
      after === "replace"
        ? {
            en: "The replacement is a new pod with no history, so it starts at once.",
            zh: "新建的 Pod 没有崩溃记录，立即启动。",
          }
        : {
            en: `The app starts ${late} s after the database came back, because the kubelet didn't know of that.`,
            zh: `kubelet 并不知道数据库已经恢复，应用又等了 ${late} 秒才启动。`,
          },
      { ...(await state()), kubelet: [] },
      now(),
    );
    return { late };
  },
});
