import { containerOf, NodeScene, sandboxOf, webManifest } from "./node-scene";
import type { Builder } from "./student";

export function containerTests(lab: Builder): void {
  lab.test(
    "runtime.container",
    { en: "A container is created first, then started", zh: "容器先创建，再启动" },
    async (t) => {
      const scene = new NodeScene(t);
      const web = await scene.sandbox("web");
      await scene.pull("web:1");
      const id = await scene.call("CreateContainer web", () =>
        scene.runtime.createContainer(web, containerOf("web"), sandboxOf("web")),
      );
      const created = await scene.state(id);
      await scene.call("StartContainer web", () => scene.runtime.startContainer(id));
      t.expect([created, await scene.state(id)], {
        en: "Its state after createContainer, and after startContainer",
        zh: "createContainer 之后和 startContainer 之后的状态",
      }).toEqual(["CONTAINER_CREATED", "CONTAINER_RUNNING"]);
      const netns = scene.runc
        .bundle(id)
        ?.config.linux.namespaces.find((n) => n.type === "network");
      t.expect(netns?.path, {
        en: "The network namespace in the container's bundle: that of its sandbox",
        zh: "容器的 bundle 中的网络命名空间：应当是沙箱的那一个",
      }).toBe(`/var/run/netns/${web}`);
    },
  );

  lab.test(
    "runtime.refuses",
    {
      en: "A container needs an image, its program and a ready sandbox",
      zh: "容器需要镜像、镜像里的程序和就绪的沙箱",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const web = await scene.sandbox("web");
      const create = (command?: string[]) =>
        scene.outcome(`CreateContainer ${command?.join(" ") ?? "web"}`, () =>
          scene.runtime.createContainer(web, containerOf("web", { command }), sandboxOf("web")),
        );
      const ends: Record<string, string> = { "no image": await create() };
      await scene.pull("web:1");
      ends["no such program"] = await create(["bash"]);
      const id = await scene.call("CreateContainer web", () =>
        scene.runtime.createContainer(web, containerOf("web"), sandboxOf("web")),
      );
      ends["the same again"] = await create();
      await scene.call("StopPodSandbox web", () => scene.runtime.stopPodSandbox(web));
      const start = () => scene.runtime.startContainer(id);
      ends["stopped sandbox"] = await scene.outcome("StartContainer", start);
      t.expect(ends, {
        en: "createContainer without the image, with a command that is not in it, and with the metadata of a container that is there; startContainer after stopPodSandbox",
        zh: "createContainer：没有镜像时、命令不在镜像里时、metadata 与已有容器相同时；以及 stopPodSandbox 之后的 startContainer",
      }).toEqual({
        "no image": "NOT_FOUND",
        "no such program": "an error",
        "the same again": "ALREADY_EXISTS",
        "stopped sandbox": "FAILED_PRECONDITION",
      });
    },
  );

  lab.test(
    "runtime.grace",
    {
      en: "A container gets time to end by itself, but only until the grace period is over",
      zh: "容器有时间自行退出，但时间有限",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const web = await scene.sandbox("web");
      const seen: Record<string, string> = {};
      for (const name of ["web", "stubborn"]) {
        const id = await scene.container(web, name);
        const before = scene.sim.now;
        await scene.call(`StopContainer ${name}`, () => scene.runtime.stopContainer(id, 2_000));
        seen[name] = `${await scene.state(id)}, ${scene.sim.now - before} ms`;
      }
      t.expect(seen, {
        en: 'stopContainer with 2000 ms. The container "web" ends at SIGTERM. "stubborn" ignores it, so only SIGKILL helps',
        zh: "stopContainer，宽限期 2000 ms。web 收到 SIGTERM 就退出；stubborn 置之不理，只能用 SIGKILL",
      }).toEqual({ web: "CONTAINER_EXITED 0, 0 ms", stubborn: "CONTAINER_EXITED 137, 2000 ms" });
    },
  );

  lab.test(
    "runtime.remove-running",
    { en: "A running container can be removed", zh: "运行中的容器也能删除" },
    async (t) => {
      const scene = new NodeScene(t);
      const id = await scene.container(await scene.sandbox("web"), "stubborn");
      await scene.call("RemoveContainer stubborn", () => scene.runtime.removeContainer(id));
      t.expect(scene.runc.show().length, {
        en: "Containers left in runc. It only deletes containers that have ended",
        zh: "runc 里剩下的容器数。runc 只能删除已经结束的容器",
      }).toBe(0);
    },
  );

  lab.test(
    "runtime.handler",
    {
      en: "The pod's runtime class chooses the low-level runtime",
      zh: "Pod 的 RuntimeClass 决定用哪种低层运行时",
    },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.container(await scene.sandbox("web"));
      await scene.container(await scene.sandbox("untrusted", "runsc"), "job");
      t.expect(
        { runc: scene.runc.show().length, runsc: scene.runsc.show().length },
        {
          en: "Containers in each low-level runtime. The second pod's sandbox was made with the handler runsc, which is gVisor",
          zh: "各低层运行时里的容器数。第二个 Pod 的沙箱使用 handler runsc，即 gVisor",
        },
      ).toEqual({ runc: 1, runsc: 1 });
      const unknown = () => scene.runtime.runPodSandbox(sandboxOf("other"), "kata");
      t.expect(await scene.outcome("RunPodSandbox with the handler kata", unknown), {
        en: "runPodSandbox with a handler that is not configured. Running the pod with less isolation than it asked for would be worse than an error",
        zh: "使用未配置的 handler 调用 runPodSandbox。以低于要求的隔离级别运行 Pod，比报错更糟",
      }).toBe("INVALID_ARGUMENT");
      const sandboxes = (await scene.runtime.listPodSandbox()).length;
      t.expect(
        { sandboxes, addressesInUse: scene.network.given.size },
        {
          en: "The refused third pod should have neither a sandbox nor an address",
          zh: "第三个 Pod 被拒绝，不应当占用沙箱或地址",
        },
      ).toEqual({ sandboxes: 2, addressesInUse: 2 });
    },
  );

  lab.test(
    "runtime.records",
    {
      en: "The status shows the creation time and the image's id",
      zh: "状态里有创建时间和镜像的 id",
    },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.pull("web:1");
      const { runtime, sim } = scene;
      const sandboxAt = sim.now;
      const web = await scene.sandbox("web");
      await sim.advance(100);
      const id = await scene.call("CreateContainer web", () =>
        runtime.createContainer(web, containerOf("web"), sandboxOf("web")),
      );
      const { createdAt, imageRef } = await runtime.containerStatus(id);
      t.expect(
        {
          sandbox: (await runtime.podSandboxStatus(web)).createdAt,
          container: createdAt,
          imageRef,
        },
        {
          en: "createdAt of a sandbox and of a container created 100 ms later, and the container's imageRef, which is the id of its image",
          zh: "沙箱和 100 ms 之后创建的容器各自的 createdAt，以及容器的 imageRef（即镜像的 id）",
        },
      ).toEqual({ sandbox: sandboxAt, container: sandboxAt + 100, imageRef: webManifest.config });
    },
  );

  lab.test(
    "runtime.stop-early",
    {
      en: "Stopping waits only as long as the container runs",
      zh: "停止容器时，容器一结束就不再等待",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const web = await scene.sandbox("web");
      for (const [attempt, program, timeout, expected] of [
        [0, "slow", 2_000, "CONTAINER_EXITED 0 after 500 ms"],
        [1, "slow", 1, "CONTAINER_EXITED 137 after 1 ms"],
        [2, "sh", 0, "CONTAINER_EXITED 137 after 0 ms"],
      ] as const) {
        const id = await scene.container(web, "stubborn", {
          metadata: { name: "app", attempt },
          command: [program],
        });
        const before = scene.sim.now;
        await scene.call(`StopContainer, ${timeout} ms`, () =>
          scene.runtime.stopContainer(id, timeout),
        );
        const needs = program === "slow" ? 500 : 0;
        t.expect(`${await scene.state(id)} after ${scene.sim.now - before} ms`, {
          en: `stopContainer with a timeout of ${timeout} ms, for a container that exits ${needs} ms after SIGTERM. 137 means SIGKILL`,
          zh: `容器收到 SIGTERM 后 ${needs} ms 退出，以 ${timeout} ms 的超时调用 stopContainer 的结果。137 表示被 SIGKILL 结束`,
        }).toBe(expected);
      }
    },
  );
}
