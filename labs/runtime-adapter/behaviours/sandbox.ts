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
          en: "After runPodSandbox(web): image and state of everything that docker ps -a shows",
          zh: "runPodSandbox(web) 之后，docker ps -a 显示的所有容器的镜像和状态",
        },
      ).toEqual(["registry.k8s.io/pause:3.10 running"]);
    },
  );

  lab.test(
    "sandbox.id",
    {
      en: "The sandbox's id is the pause container's",
      zh: "沙箱的 id 就是 pause 容器的 id",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim");
      const id = await scene.call("runPodSandbox(web)", (cri) =>
        cri.runPodSandbox(sandboxOf("web")),
      );
      t.expect(id, {
        en: "What runPodSandbox returned. The kubelet uses this id for the sandbox in every later call",
        zh: "runPodSandbox 的返回值。之后的每次调用，kubelet 都用它来指明沙箱",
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
        en: "podSandboxStatus of a running sandbox",
        zh: "对运行中的沙箱调用 podSandboxStatus",
      }).toEqual({ state: "SANDBOX_READY", ip: (await scene.ps())[0]?.ipAddress ?? "" });
      scene.sim.note("docker stop: the pause container is stopped by hand");
      await scene.engine.stopContainer(id, 0);
      t.expect(await status(), {
        en: "podSandboxStatus after docker stop of the pause container. The kubelet sees it and makes a new sandbox",
        zh: "用 docker stop 停掉 pause 容器之后，podSandboxStatus 的结果。kubelet 据此重建沙箱",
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
          en: "listPodSandbox() of a new DockerShim. Only Docker remembers: listPodSandbox finds sandboxes by typeLabel and reads the rest from the container's name and labels",
          zh: "新的 DockerShim 的 listPodSandbox()。只有 Docker 还记得：这个已给出的方法靠 typeLabel 找到沙箱，其余信息从容器的名称和标签里读出",
        },
      ).toEqual([
        { metadata: config.metadata, labels: { app: "shop" }, annotations: { note: "hello" } },
      ]);
    },
  );

  lab.test(
    "sandbox.states",
    {
      en: "In every state but running, the sandbox is not ready",
      zh: "除了 running，其他状态下沙箱都不就绪",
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
      ] as const)
        t.expect(t.student.sandbox.sandboxState({ ...pause, state }), {
          en: `sandboxState of a pause container in the state ${state}`,
          zh: `pause 容器处于 ${state} 状态时，sandboxState 的结果`,
        }).toBe("SANDBOX_NOTREADY");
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
          en: "podSandboxStatus of the second of two pods named web",
          zh: "两个 Pod 都叫 web，对第二个调用 podSandboxStatus 的结果",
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
