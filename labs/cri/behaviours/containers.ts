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
      t.expect(
        { afterCreate: created, afterStart: await scene.state(id) },
        {
          en: "createContainer should only create the container, and startContainer should then run it",
          zh: "createContainer 应只创建容器，之后由 startContainer 让它运行",
        },
      ).toEqual({ afterCreate: "CONTAINER_CREATED", afterStart: "CONTAINER_RUNNING" });
      const netns = scene.runc
        .bundle(id)
        ?.config.linux.namespaces.find((n) => n.type === "network");
      t.expect(netns?.path, {
        en: "The container's bundle should use its sandbox's network namespace",
        zh: "容器的 bundle 应使用所在沙箱的网络命名空间",
      }).toBe(`/var/run/netns/${web}`);
    },
  );

  lab.test(
    "runtime.refuses",
    {
      en: "A container can run only if its image and command exist and its sandbox is ready",
      zh: "镜像和命令都存在且沙箱就绪时，容器才能运行",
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
        en: "createContainer should fail if the image is missing, the command is not in the image, or the metadata is already in use. startContainer should fail after stopPodSandbox",
        zh: "镜像不存在、命令不在镜像里，或 metadata 与已有容器重复时，createContainer 应报错。stopPodSandbox 之后，startContainer 应报错",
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
      en: "A container may exit on its own until its grace period ends",
      zh: "容器可以在宽限期内自行退出",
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
        en: 'stopContainer was called with a timeout of 2000 ms. The container "web" exits on SIGTERM, so it should stop immediately. "stubborn" ignores SIGTERM, so it should be killed after 2000 ms',
        zh: "以 2000 ms 的超时调用 stopContainer。容器 web 收到 SIGTERM 就退出，应立即停止；stubborn 忽略 SIGTERM，应在 2000 ms 后被杀掉",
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
        en: "removeContainer should stop the container and then delete it from runc, which deletes only stopped containers. Number of containers left in runc",
        zh: "removeContainer 应先停止容器，再从 runc 中删除，因为 runc 只能删除已停止的容器。runc 中剩余的容器数",
      }).toBe(0);
    },
  );

  lab.test(
    "runtime.handler",
    {
      en: "The pod's runtime handler selects the low-level runtime",
      zh: "Pod 的 handler 决定使用哪种低层运行时",
    },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.container(await scene.sandbox("web"));
      await scene.container(await scene.sandbox("untrusted", "runsc"), "job");
      t.expect(
        { runc: scene.runc.show().length, runsc: scene.runsc.show().length },
        {
          en: "One pod uses the default handler, and another uses runsc (gVisor). Each low-level runtime should have one container",
          zh: "一个 Pod 使用默认的 handler，另一个使用 runsc（gVisor）。两种低层运行时里应各有一个容器",
        },
      ).toEqual({ runc: 1, runsc: 1 });
      const unknown = () => scene.runtime.runPodSandbox(sandboxOf("other"), "kata");
      t.expect(await scene.outcome("RunPodSandbox with the handler kata", unknown), {
        en: "runPodSandbox should fail for a handler that is not configured. Otherwise the pod would run with less isolation than it asked for",
        zh: "handler 未配置时，runPodSandbox 应报错，否则 Pod 会以低于要求的隔离级别运行",
      }).toBe("INVALID_ARGUMENT");
      const sandboxes = (await scene.runtime.listPodSandbox()).length;
      t.expect(
        { sandboxes, addressesInUse: scene.network.given.size },
        {
          en: "The third pod has an unknown handler and was rejected, so it should have neither a sandbox nor an IP address",
          zh: "第三个 Pod 因 handler 不存在而被拒绝，不应当占用沙箱或地址",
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
          en: "A sandbox was created, and a container was created 100 ms later. Each should have its own createdAt, and the container's imageRef should be the id of its image",
          zh: "先创建沙箱，100 ms 后创建容器。两者应各有自己的 createdAt，容器的 imageRef 应是其镜像的 id",
        },
      ).toEqual({ sandbox: sandboxAt, container: sandboxAt + 100, imageRef: webManifest.config });
    },
  );

  lab.test(
    "runtime.stop-early",
    {
      en: "stopContainer returns as soon as the container exits",
      zh: "容器一退出，stopContainer 就返回",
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
          en: `The container exits ${needs} ms after SIGTERM, and the timeout is ${timeout} ms. stopContainer should wait only until the container exits or the timeout expires, whichever comes first. Exit code 137 means SIGKILL`,
          zh: `容器收到 SIGTERM 后 ${needs} ms 退出，超时为 ${timeout} ms。stopContainer 应只等到两者中较早的时刻。退出码 137 表示被 SIGKILL 杀掉`,
        }).toBe(expected);
      }
    },
  );
}
