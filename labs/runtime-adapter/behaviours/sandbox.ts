import { DirectNode, expectDoneOrError } from "./direct";
import { NodeScene, sandboxOf } from "./node-scene";
import type { Builder } from "./student";

export function sandboxTests(lab: Builder): void {
  lab.test(
    "sandbox.runs",
    { en: "runPodSandbox starts a pause container", zh: "runPodSandbox 启动一个 pause 容器" },
    async (t) => {
      const scene = new NodeScene(t, "shim");
      await scene.call("runPodSandbox(web)", (cri) => cri.runPodSandbox(sandboxOf("web")));
      t.expect(
        (await scene.ps()).map(({ image, state }) => `${image} ${state}`),
        {
          en: "runPodSandbox(web) should create and start one pause container. Images and states in docker ps -a",
          zh: "runPodSandbox(web) 应创建并启动一个 pause 容器。docker ps -a 里的镜像和状态",
        },
      ).toEqual(["registry.k8s.io/pause:3.10 running"]);
    },
  );

  lab.test(
    "sandbox.id",
    {
      en: "The sandbox id is the pause container's id",
      zh: "沙箱的 id 就是 pause 容器的 id",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim");
      const id = await scene.call("runPodSandbox(web)", (cri) =>
        cri.runPodSandbox(sandboxOf("web")),
      );
      t.expect(id, {
        en: "runPodSandbox should return the pause container's id, which the kubelet uses in later calls",
        zh: "runPodSandbox 应返回 pause 容器的 id，kubelet 之后的调用都要用它",
      }).toBe((await scene.ps())[0]?.id ?? "");
    },
  );

  lab.test(
    "sandbox.status",
    {
      en: "A sandbox is ready while its pause container runs",
      zh: "pause 容器运行时，沙箱就绪",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim");
      const id = await scene.call("runPodSandbox(web)", (cri) =>
        cri.runPodSandbox(sandboxOf("web")),
      );
      const status = () =>
        scene.call("podSandboxStatus(web)", async (cri) => {
          const { state, network } = await cri.podSandboxStatus(id);
          return { state, ip: network.ip };
        });
      t.expect(await status(), {
        en: "A running sandbox should be ready and have its pause container's IP address. Result of podSandboxStatus",
        zh: "运行中的沙箱应处于就绪状态，并带有 pause 容器的 IP 地址。podSandboxStatus 的结果",
      }).toEqual({ state: "SANDBOX_READY", ip: (await scene.ps())[0]?.ipAddress ?? "" });
      scene.sim.note("docker stop: the pause container is stopped by hand");
      await scene.engine.stopContainer(id, 0);
      t.expect(await status(), {
        en: "The pause container was stopped with docker stop, so the sandbox should no longer be ready. Result of podSandboxStatus",
        zh: "pause 容器已被 docker stop 停掉，沙箱不应再处于就绪状态。podSandboxStatus 的结果",
      }).toEqual({ state: "SANDBOX_NOTREADY", ip: "" });
    },
  );

  lab.test(
    "sandbox.kept",
    {
      en: "After a restart the kubelet finds its sandboxes again",
      zh: "kubelet 重启之后，仍然找得到自己的沙箱",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim");
      const config = sandboxOf("web", { labels: { app: "shop" }, annotations: { note: "hello" } });
      await scene.call("runPodSandbox(web)", (cri) => cri.runPodSandbox(config));
      scene.sim.note("docker run: a container is started by hand");
      await scene.engine.createContainer("mine", { image: "registry.k8s.io/pause:3.10" });
      const restarted = new t.student.docker_shim.DockerShim(scene.docker);
      const sandboxes = await scene.call("a new DockerShim: listPodSandbox()", () =>
        restarted.listPodSandbox(),
      );
      t.expect(
        sandboxes.map(({ metadata, labels, annotations }) => ({ metadata, labels, annotations })),
        {
          en: "A new DockerShim should find the existing sandbox. listPodSandbox finds it by typeLabel, and reads the rest from the container's name and labels. Sandboxes found",
          zh: "新建的 DockerShim 应能找到已有的沙箱：listPodSandbox 靠 typeLabel 找到它，其余信息取自容器的名称和标签。找到的沙箱",
        },
      ).toEqual([
        { metadata: config.metadata, labels: { app: "shop" }, annotations: { note: "hello" } },
      ]);
    },
  );

  lab.test(
    "sandbox.states",
    {
      en: "A sandbox is not ready unless its pause container is running",
      zh: "pause 容器不处于 running 状态时，沙箱不就绪",
    },
    async (t) => {
      const node = new DirectNode(t);
      const [id] = await node.pod("web");
      const pause = await node.engine.inspectContainer(id);
      for (const state of [
        "created",
        "paused",
        "restarting",
        "removing",
        "exited",
        "dead",
      ] as const) {
        t.expect(t.student.sandbox.sandboxState({ ...pause, state }), {
          en: `A pause container in the ${state} state should make the sandbox not ready`,
          zh: `pause 容器处于 ${state} 状态时，沙箱不应就绪`,
        }).toBe("SANDBOX_NOTREADY");
      }
    },
  );

  lab.test(
    "sandbox.own-status",
    {
      en: "podSandboxStatus describes the sandbox that was asked for",
      zh: "podSandboxStatus 返回的是所查询的那个沙箱",
    },
    async (t) => {
      const node = new DirectNode(t);
      await node.pod("web");
      const config = sandboxOf("web", { labels: { app: "shop" } });
      const metadata = { ...config.metadata, namespace: "staging", attempt: 1 };
      const id = await node.sim.drive(() => node.shim.runPodSandbox({ ...config, metadata }));
      const status = await node.sim.drive(() => node.shim.podSandboxStatus(id));
      t.expect(
        { id: status.id, metadata: status.metadata, labels: status.labels, ip: status.network.ip },
        {
          en: 'Two pods are named "web". podSandboxStatus should describe the second one when given its id',
          zh: "两个 Pod 都叫 web。传入第二个的 id 时，podSandboxStatus 应返回第二个的信息",
        },
      ).toEqual({
        id,
        metadata,
        labels: { app: "shop" },
        ip: (await node.engine.inspectContainer(id)).ipAddress,
      });
      t.expect(config.labels, {
        en: "runPodSandbox must not change the labels in the config that it was given",
        zh: "runPodSandbox 不能改动传入的配置里的标签",
      }).toEqual({ app: "shop" });
    },
  );

  lab.test(
    "sandbox.failure",
    {
      en: "runPodSandbox succeeds only if the pause container runs",
      zh: "pause 容器运行起来，runPodSandbox 才算成功",
    },
    async (t) => {
      await t.failEachCall((calls) => {
        const node = new DirectNode(t);
        return expectDoneOrError(t, node, calls, [
          "runPodSandbox(web)",
          () => node.shim.runPodSandbox(sandboxOf("web")),
          ["web/POD running"],
        ]);
      });
    },
  );
}
