import { NodeScene, sandboxOf } from "./node-scene";
import type { Builder } from "./student";

export function sandboxTests(lab: Builder): void {
  lab.test(
    "runtime.sandbox",
    { en: "A sandbox is ready and has an address", zh: "沙箱就绪，并且有地址" },
    async (t) => {
      const scene = new NodeScene(t);
      const id = await scene.sandbox("web");
      const status = await scene.call("PodSandboxStatus", () => scene.runtime.podSandboxStatus(id));
      t.expect(
        { state: status.state, ip: status.network.ip },
        {
          en: "podSandboxStatus after runPodSandbox(web). The address is what network.setUp returned",
          zh: "runPodSandbox(web) 之后的 podSandboxStatus。地址来自 network.setUp 的返回值",
        },
      ).toEqual({ state: "SANDBOX_READY", ip: scene.network.given.get(id) ?? "" });
    },
  );

  lab.test(
    "runtime.no-network",
    { en: "Without a network there is no sandbox", zh: "没有网络，就没有沙箱" },
    async (t) => {
      const scene = new NodeScene(t);
      const run = () => scene.runtime.runPodSandbox(sandboxOf("web"));
      scene.network.broken = "cni plugin not initialized";
      const first = await scene.outcome("RunPodSandbox web, and the network fails", run);
      t.expect(first === "no error" ? first : "fails", {
        en: "How runPodSandbox ends when network.setUp fails",
        zh: "network.setUp 失败时，runPodSandbox 的结果",
      }).toBe("fails");
      scene.network.broken = undefined;
      t.expect(await scene.outcome("RunPodSandbox web again", run), {
        en: "How the same call ends once the network works. Nothing that the first try left behind may get in its way",
        zh: "网络恢复之后，同样的调用的结果。第一次尝试的残留不能妨碍它",
      }).toBe("no error");
    },
  );

  lab.test(
    "runtime.repeated",
    { en: "A repeated call makes no second sandbox", zh: "重复调用不会产生第二个沙箱" },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.sandbox("web");
      const again = (attempt: number) =>
        scene.outcome(`RunPodSandbox web, attempt ${attempt}`, () =>
          scene.runtime.runPodSandbox(sandboxOf("web", attempt)),
        );
      t.expect([await again(0), await again(1)], {
        en: "runPodSandbox with the same metadata, and with the next attempt. The kubelet repeats a call if the answer got lost. The given function reserve detects this",
        zh: "用相同的 metadata 再次调用 runPodSandbox，以及换成下一个 attempt。响应丢失时 kubelet 会重复调用，用 reserve 可以发现",
      }).toEqual(["ALREADY_EXISTS", "no error"]);
    },
  );

  lab.test(
    "runtime.overlapping",
    {
      en: "A call that is repeated while the first one runs makes no second sandbox",
      zh: "第一次调用还没结束就重复调用，也不会产生第二个沙箱",
    },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.call("RunPodSandbox web, twice at once", () =>
        Promise.allSettled(
          [0, 0].map((attempt) => scene.runtime.runPodSandbox(sandboxOf("web", attempt))),
        ),
      );
      const sandboxes = (await scene.runtime.listPodSandbox()).length;
      t.expect(
        { sandboxes, addressesInUse: scene.network.given.size },
        {
          en: "runPodSandbox was called twice at once with the same metadata. Remember the sandbox before you wait for the network, so that reserve finds it",
          zh: "用相同的 metadata 同时调用了两次 runPodSandbox。应当先登记沙箱再等待网络，这样 reserve 才能发现它",
        },
      ).toEqual({ sandboxes: 1, addressesInUse: 1 });
    },
  );
}
