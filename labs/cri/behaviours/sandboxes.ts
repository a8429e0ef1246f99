import type { Around } from "@/labs/world/wrapped";
import { NodeScene, sandboxOf } from "./node-scene";
import type { Builder } from "./student";

export function sandboxTests(lab: Builder): void {
  lab.test(
    "runtime.sandbox",
    {
      en: "A new sandbox is ready and has an IP address",
      zh: "新建的沙箱处于就绪状态，并有 IP 地址",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const id = await scene.sandbox("web");
      const status = await scene.call("PodSandboxStatus", () => scene.runtime.podSandboxStatus(id));
      t.expect(
        { state: status.state, ip: status.network.ip },
        {
          en: "After runPodSandbox, the sandbox should be ready, with the IP address that network.setUp returned",
          zh: "runPodSandbox 之后，沙箱应已就绪，IP 地址应是 network.setUp 返回的那个",
        },
      ).toEqual({ state: "SANDBOX_READY", ip: scene.network.given.get(id) ?? "" });
    },
  );

  lab.test(
    "runtime.no-network",
    {
      en: "runPodSandbox fails if the network cannot be set up",
      zh: "网络配置失败时，runPodSandbox 也失败",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const run = () => scene.runtime.runPodSandbox(sandboxOf("web"));
      scene.network.broken = "cni plugin not initialized";
      const first = await scene.outcome("RunPodSandbox web, and the network fails", run);
      t.expect(first === "no error" ? first : "fails", {
        en: "network.setUp failed, so runPodSandbox should fail too",
        zh: "network.setUp 失败了，runPodSandbox 也应报错",
      }).toBe("fails");
      scene.network.broken = undefined;
      t.expect(await scene.outcome("RunPodSandbox web again", run), {
        en: "The network works again, so the same call should now succeed. The failed attempt must not leave a sandbox record behind",
        zh: "网络恢复后，同样的调用应当成功。失败的那次尝试不能留下沙箱记录",
      }).toBe("no error");
    },
  );

  lab.test(
    "runtime.half-set-up",
    {
      en: "A network setup that fails halfway does not leak an IP address",
      zh: "网络配置中途失败时，不会泄漏 IP 地址",
    },
    async (t) => {
      const around: Around = async (call, _args, run) => {
        if (call === "tearDown") await scene.sim.clock.sleep(10);
        const result = await run();
        if (call === "setUp") throw new Error("failed to add the default route");
        return result;
      };
      const scene: NodeScene = new NodeScene(t, { around });
      await scene.outcome("RunPodSandbox web, and the network fails halfway", () =>
        scene.runtime.runPodSandbox(sandboxOf("web")),
      );
      t.expect(scene.network.given.size, {
        en: "network.setUp took an IP address and then failed. runPodSandbox should have released the address before it returned. Addresses in use",
        zh: "network.setUp 分配了 IP 地址之后才失败，runPodSandbox 应当在返回之前释放这个地址。仍被占用的地址数",
      }).toBe(0);
    },
  );

  lab.test(
    "runtime.unknown-handler",
    { en: "A pod with an unknown handler is rejected", zh: "handler 不存在的 Pod 会被拒绝" },
    async (t) => {
      const scene = new NodeScene(t);
      const run = () => scene.runtime.runPodSandbox(sandboxOf("web"), "kata");
      t.expect(await scene.outcome("RunPodSandbox with the handler kata", run), {
        en: "runPodSandbox should fail for a handler that is not configured. Otherwise the pod would run with less isolation than it asked for",
        zh: "handler 未配置时，runPodSandbox 应报错，否则 Pod 会以低于要求的隔离级别运行",
      }).toBe("INVALID_ARGUMENT");
      const sandboxes = (await scene.runtime.listPodSandbox()).length;
      t.expect(
        { sandboxes, addressesInUse: scene.network.given.size },
        {
          en: "The pod has an unknown handler and was rejected, so it should have neither a sandbox nor an IP address",
          zh: "Pod 因 handler 不存在而被拒绝，不应当占用沙箱或地址",
        },
      ).toEqual({ sandboxes: 0, addressesInUse: 0 });
    },
  );

  lab.test(
    "runtime.repeated",
    { en: "A repeated call does not create a second sandbox", zh: "重复调用不会产生第二个沙箱" },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.sandbox("web");
      const again = (attempt: number) =>
        scene.outcome(`RunPodSandbox web, attempt ${attempt}`, () =>
          scene.runtime.runPodSandbox(sandboxOf("web", attempt)),
        );
      t.expect(
        { "same metadata": await again(0), "next attempt": await again(1) },
        {
          en: "The kubelet repeats a call if the response is lost. runPodSandbox should reject the same metadata, but accept the next attempt number (metadata.attempt). The given function reserve checks this",
          zh: "响应丢失时，kubelet 会重复调用。runPodSandbox 应拒绝相同的 metadata，但 metadata.attempt 加一后应当接受。可以用已给出的 reserve 来检查",
        },
      ).toEqual({ "same metadata": "ALREADY_EXISTS", "next attempt": "no error" });
    },
  );

  lab.test(
    "runtime.overlapping",
    {
      en: "Two overlapping calls do not create two sandboxes",
      zh: "两个并发的相同调用不会产生两个沙箱",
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
          en: "runPodSandbox was called twice at once with the same metadata, and should create only one sandbox. Record the sandbox before you wait for the network, so that reserve finds it",
          zh: "用相同的 metadata 同时调用了两次 runPodSandbox，应只创建一个沙箱。请先登记沙箱再等待网络，这样 reserve 才能发现它",
        },
      ).toEqual({ sandboxes: 1, addressesInUse: 1 });
    },
  );
}
