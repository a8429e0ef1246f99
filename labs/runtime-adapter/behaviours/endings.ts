import { DockerError } from "@reconcile/api";
import { NodeScene, containerOf, sandboxOf } from "./node-scene";
import type { Builder } from "./student";

const images = ["web:1", "stubborn:1"];

export function endingTests(lab: Builder): void {
  lab.test(
    "errors.not-found",
    { en: "Docker's 404 becomes NOT_FOUND", zh: "Docker 的 404 转成 NOT_FOUND" },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const sandbox = await scene.sandbox("web");
      t.expect(
        {
          podSandboxStatus: await scene.outcome("podSandboxStatus(gone)", (cri) =>
            cri.podSandboxStatus("gone"),
          ),
          containerStatus: await scene.outcome("containerStatus(gone)", (cri) =>
            cri.containerStatus("gone"),
          ),
          createContainer: await scene.outcome("createContainer, image not pulled", (cri) =>
            cri.createContainer(sandbox, containerOf("app", "other:1"), sandboxOf("web")),
          ),
        },
        {
          en: "The test asked for the status of a missing sandbox and a missing container, and created a container from a missing image. Each call should fail with an RpcError whose code is NOT_FOUND",
          zh: "测试查询了不存在的沙箱和容器，又用不存在的镜像创建容器。三次调用都应抛出 code 为 NOT_FOUND 的 RpcError",
        },
      ).toEqual({
        podSandboxStatus: "NOT_FOUND",
        containerStatus: "NOT_FOUND",
        createContainer: "NOT_FOUND",
      });
    },
  );

  lab.test(
    "errors.already-exists",
    {
      en: "A name conflict becomes ALREADY_EXISTS",
      zh: "名称已被占用，转成 ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const sandbox = await scene.sandbox("web");
      await scene.container(sandbox, "app");
      t.expect(
        {
          runPodSandbox: await scene.outcome("runPodSandbox(web), again", (cri) =>
            cri.runPodSandbox(sandboxOf("web")),
          ),
          createContainer: await scene.outcome("createContainer(app), again", (cri) =>
            cri.createContainer(sandbox, containerOf("app"), sandboxOf("web")),
          ),
        },
        {
          en: "Creating a second sandbox or container with the same metadata should fail with ALREADY_EXISTS",
          zh: "用同样的元数据再创建沙箱或容器，应抛出 ALREADY_EXISTS",
        },
      ).toEqual({ runPodSandbox: "ALREADY_EXISTS", createContainer: "ALREADY_EXISTS" });
    },
  );

  lab.test(
    "stop.grace",
    {
      en: "stopContainer gives the container its grace period",
      zh: "stopContainer 给容器留出宽限期",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const id = await scene.container(await scene.sandbox("web"), "app", "stubborn:1");
      await scene.call("startContainer(app)", (cri) => cri.startContainer(id));
      const asked = scene.sim.now;
      await scene.call("stopContainer(app, 2000)", (cri) => cri.stopContainer(id, 2_000));
      t.expect(Math.floor((scene.sim.now - asked) / 1_000), {
        en: 'The container "app" ignores SIGTERM, so stopContainer(app, 2000) should kill it after 2 s. Seconds until it was killed',
        zh: "容器 app 不理会 SIGTERM，stopContainer(app, 2000) 应在 2 s 后强制终止它。实际经过的秒数",
      }).toBe(2);
    },
  );

  lab.test(
    "stop.idempotent",
    {
      en: "Stopping or removing a container twice is not an error",
      zh: "停止或删除已经停止、已经不在的容器，不算错误",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const id = await scene.container(await scene.sandbox("web"), "app");
      await scene.call("startContainer(app)", (cri) => cri.startContainer(id));
      const ended: string[] = [];
      for (const call of ["stopContainer", "stopContainer", "removeContainer", "removeContainer"]) {
        ended.push(
          `${call}: ${await scene.outcome(`${call}(app)`, (cri) =>
            call === "stopContainer" ? cri.stopContainer(id, 0) : cri.removeContainer(id),
          )}`,
        );
      }
      const late = await scene.outcome("stopContainer(app)", (cri) => cri.stopContainer(id, 0));
      ended.push(`stopContainer: ${late}`);
      t.expect(ended, {
        en: "A container was stopped twice, removed twice, and stopped again. Every call should succeed, because the kubelet retries when it gets no response",
        zh: "同一个容器停止两次，删除两次，再停止一次。每次调用都应成功，因为 kubelet 收不到响应就会重试",
      }).toEqual([
        "stopContainer: no error",
        "stopContainer: no error",
        "removeContainer: no error",
        "removeContainer: no error",
        "stopContainer: no error",
      ]);
    },
  );

  lab.test(
    "remove.running",
    {
      en: "removeContainer also removes a running container",
      zh: "removeContainer 也能删除运行中的容器",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const id = await scene.container(await scene.sandbox("web"), "app");
      await scene.call("startContainer(app)", (cri) => cri.startContainer(id));
      const ended = await scene.outcome("removeContainer(app)", (cri) => cri.removeContainer(id));
      const left = (await scene.ps()).filter((container) => container.id === id).length;
      t.expect(
        { result: ended, containers: `${left} left` },
        {
          en: "removeContainer should succeed on a running container, and remove it",
          zh: "对运行中的容器调用 removeContainer，应当成功并删除它",
        },
      ).toEqual({ result: "no error", containers: "0 left" });
    },
  );

  lab.test(
    "stop.failure",
    {
      en: "When Docker fails, the call fails too",
      zh: "Docker 出错时，调用也要报错",
    },
    async (t) => {
      const fails = async () => {
        throw new DockerError(500, "containerd: connection refused");
      };
      const scene = new NodeScene(t, "shim", {
        images,
        instead: { stopContainer: fails, removeContainer: fails },
      });
      const id = await scene.container(await scene.sandbox("web"), "app");
      await scene.call("startContainer(app)", (cri) => cri.startContainer(id));
      const ended = [
        await scene.outcome("stopContainer(app)", (cri) => cri.stopContainer(id, 0)),
        await scene.outcome("removeContainer(app)", (cri) => cri.removeContainer(id)),
      ];
      t.expect(
        ended.map((end) => (end === "no error" ? end : "an error")),
        {
          en: "Docker returned 500, and the container kept running. stopContainer and removeContainer should both fail, or the kubelet would think that the pod has stopped",
          zh: "Docker 返回 500，容器仍在运行。stopContainer 和 removeContainer 都应报错，否则 kubelet 会以为 Pod 已经停止",
        },
      ).toEqual(["an error", "an error"]);
    },
  );

  lab.test(
    "stop.sandbox",
    {
      en: "stopPodSandbox stops all of the pod's containers, and no others",
      zh: "stopPodSandbox 停止这个 Pod 的全部容器，不影响其他 Pod",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const web = await scene.pod("web", ["app", "sidecar"]);
      await scene.pod("db", ["store"]);
      const ended = [
        await scene.outcome("stopPodSandbox(web)", (cri) => cri.stopPodSandbox(web)),
        await scene.outcome("stopPodSandbox(web), again", (cri) => cri.stopPodSandbox(web)),
      ];
      t.expect(await scene.short(), {
        en: 'Pods "web" and "db" were running. stopPodSandbox(web) should stop each container of "web", because Docker does not know that they belong together. Output of docker ps -a',
        zh: "Pod web 和 db 在运行。Docker 不知道哪些容器属于同一个 Pod，所以 stopPodSandbox(web) 应逐个停止 web 的容器。docker ps -a 的内容",
      }).toEqual([
        "web/POD exited",
        "web/app exited",
        "web/sidecar exited",
        "db/POD running",
        "db/store running",
      ]);
      t.expect(ended, {
        en: "stopPodSandbox(web) was called twice, and should succeed both times",
        zh: "stopPodSandbox(web) 调用了两次，两次都应成功",
      }).toEqual(["no error", "no error"]);
    },
  );

  lab.test(
    "remove.sandbox",
    {
      en: "removePodSandbox removes all of the pod's containers",
      zh: "removePodSandbox 删除这个 Pod 的全部容器",
    },
    async (t) => {
      const scene = new NodeScene(t, "shim", { images });
      const web = await scene.pod("web", ["app", "sidecar"]);
      await scene.pod("db", ["store"]);
      const ended = [
        await scene.outcome("removePodSandbox(web)", (cri) => cri.removePodSandbox(web)),
        await scene.outcome("removePodSandbox(web), again", (cri) => cri.removePodSandbox(web)),
      ];
      t.expect(await scene.short(), {
        en: 'Pods "web" and "db" were running. After removePodSandbox(web), only the containers of "db" should remain. Output of docker ps -a',
        zh: "Pod web 和 db 在运行。removePodSandbox(web) 之后，只应剩下 db 的容器。docker ps -a 的内容",
      }).toEqual(["db/POD running", "db/store running"]);
      t.expect(ended, {
        en: "removePodSandbox(web) was called twice, and should succeed both times",
        zh: "removePodSandbox(web) 调用了两次，两次都应成功",
      }).toEqual(["no error", "no error"]);
    },
  );
}
