import { containerOf, NodeScene, sandboxOf, webManifest } from "./node-scene";
import type { Builder } from "./student";

/** Creating and starting containers. */
export function containerTests(lab: Builder): void {
  lab.test(
    "runtime.container",
    { en: "A container is created first, then started", zh: "容器先创建，再启动" },
    async (t) => {
      const scene = NodeScene.slow(t);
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
      en: "A container is created only once, and only if its image and command exist",
      zh: "镜像和命令都存在时才能创建容器，且只创建一次",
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
      await scene.call("CreateContainer web", () =>
        scene.runtime.createContainer(web, containerOf("web"), sandboxOf("web")),
      );
      ends["the same again"] = await create();
      t.expect(ends, {
        en: "createContainer should fail if the image is missing, the command is not in the image, or the metadata is already in use",
        zh: "镜像不存在、命令不在镜像里，或 metadata 与已有容器重复时，createContainer 应报错",
      }).toEqual({
        "no image": "NOT_FOUND",
        "no such program": "an error",
        "the same again": "ALREADY_EXISTS",
      });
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
}
