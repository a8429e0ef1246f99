import type { Pod } from "@reconcile/api";
import { DirectNode } from "./direct";
import { containerOf, NodeScene, sandboxOf } from "./node-scene";
import { podOf } from "./paths";
import type { Builder, Context } from "./student";

/** A pod that mounts a path of its node. */
function mounting(name: string, path: string, namespace = "default"): Pod {
  return {
    metadata: { name, namespace },
    spec: { ...podOf(name, "app=web:1").spec!, volumes: [{ name: "host", hostPath: { path } }] },
  };
}

/** What the agent reports on a node where two pods run, one of them with a container that has ended. */
async function reported(t: Context, path: "shim" | "cri"): Promise<string[]> {
  const scene = new NodeScene(t, path, { images: ["web:1"] });
  for (const pod of [podOf("web", "app=web:1", "task=job:1"), podOf("db", "store=web:1")])
    await scene.call(`runPod(${pod.metadata?.name})`, (cri) =>
      t.student.kubelet.runPod(cri, scene.images, pod),
    );
  // The task ends by itself.
  await scene.sim.advance(500);
  const { runtime, docker } = scene;
  return scene.call("runningContainers()", () =>
    t.student.node_agent.runningContainers({ runtime, docker }),
  );
}

export function removalTests(lab: Builder): void {
  lab.test(
    "removal.socket",
    {
      en: "podsUsingDocker finds every pod that can reach Docker's socket",
      zh: "podsUsingDocker 找出每个能访问 Docker 套接字的 Pod",
    },
    (t) => {
      const found = (pods: readonly Pod[]) => t.student.node_agent.podsUsingDocker(pods);
      t.expect(
        found([
          mounting("builder", "/var/run/docker.sock", "ci"),
          podOf("web", "app=web:1"),
          mounting("logs", "/var/log"),
        ]),
        {
          en: "ci/builder mounts /var/run/docker.sock, default/web nothing, default/logs /var/log",
          zh: "ci/builder 挂载 /var/run/docker.sock，default/web 什么也没挂载，default/logs 挂载 /var/log",
        },
      ).toEqual(["ci/builder"]);
      t.expect(
        found([
          mounting("link", "/run/docker.sock"),
          mounting("folder", "/var/run/"),
          mounting("root", "/"),
          mounting("other", "/var/run/dock"),
        ]),
        {
          en: "What each pod mounts: link /run/docker.sock (/var/run is a link to /run), folder /var/run/, root /, other /var/run/dock. A pod that mounts a folder can reach everything in it",
          zh: "link 挂载 /run/docker.sock（/var/run 是指向 /run 的链接），folder 挂载 /var/run/，root 挂载 /，other 挂载 /var/run/dock。挂载了目录，就能访问其中的一切",
        },
      ).toEqual(["default/link", "default/folder", "default/root"]);
    },
  );

  lab.test(
    "removal.agent",
    {
      en: "With the shim or without it, the agent sees the pods",
      zh: "无论有没有 shim，agent 都看得到 Pod",
    },
    async (t) => {
      t.expect(await reported(t, "cri"), {
        en: "The kubelet speaks to containerd. Docker is installed, too, and runs nothing. web/task has ended. What the agent reports",
        zh: "kubelet 连接的是 containerd。节点上也装有 Docker，但没有运行任何容器。web/task 已经结束。agent 上报的内容",
      }).toEqual(["default/web/app", "default/db/store"]);
      t.expect(await reported(t, "shim"), {
        en: "An older node: the kubelet speaks to Docker through your DockerShim. What the agent reports",
        zh: "旧节点：kubelet 经过你的 DockerShim 使用 Docker。agent 上报的内容",
      }).toEqual(["default/web/app", "default/db/store"]);
    },
  );

  lab.test(
    "removal.paths",
    {
      en: "Only the socket and the directories above it count",
      zh: "只有套接字本身和它的上级目录才算",
    },
    (t) => {
      for (const [paths, reported] of [
        [["/run", "/run/", "/var", "/var/run"], true],
        [
          [
            "/var/run/docker",
            "/ru",
            "/var/ru",
            "/docker",
            "/var/run/docker.sock.bak",
            "/run/containerd",
            "/srv/run/docker.sock",
            "/docker.sock",
          ],
          false,
        ],
      ] as const)
        for (const path of paths)
          t.expect(t.student.node_agent.podsUsingDocker([mounting("agent", path)]), {
            en: `podsUsingDocker for a pod that mounts ${path}`,
            zh: `Pod 挂载 ${path} 时，podsUsingDocker 的结果`,
          }).toEqual(reported ? ["default/agent"] : []);
    },
  );

  lab.test(
    "removal.volumes",
    {
      en: "All volumes are checked, and each pod is reported once",
      zh: "检查所有的卷，每个 Pod 只报告一次",
    },
    (t) => {
      const volumes = [
        { name: "cache", emptyDir: {} },
        ...["/var/log", "/run", "/var/run"].map((path, i) => ({
          name: `host-${i}`,
          hostPath: { path },
        })),
      ];
      const pod = (namespace: string, count: number): Pod => ({
        metadata: { name: "agent", namespace },
        spec: { containers: [], volumes: volumes.slice(0, count) },
      });
      t.expect(
        t.student.node_agent.podsUsingDocker([pod("a", 4), pod("b", 2), pod("c", 3), pod("d", 0)]),
        {
          en: "a/agent has an emptyDir and mounts /var/log, /run and /var/run. b/agent has the first two of these volumes, c/agent the first three, d/agent none",
          zh: "a/agent 有一个 emptyDir，并挂载 /var/log、/run 和 /var/run。b/agent 只有前两个卷，c/agent 有前三个，d/agent 没有卷",
        },
      ).toEqual(["a/agent", "c/agent"]);
    },
  );

  lab.test(
    "removal.running-only",
    {
      en: "The agent reports only running containers, each with its pod's namespace",
      zh: "agent 只上报运行中的容器，并带上 Pod 的命名空间",
    },
    async (t) => {
      const node = new DirectNode(t);
      const pod = {
        ...podOf("web", "app=web:1"),
        metadata: { name: "web", namespace: "shop", uid: "1" },
      };
      const reported = await node.sim.drive(async () => {
        const sandbox = await t.student.kubelet.runPod(node.shim, node.images, pod);
        const labels = { [t.student.pod_config.containerNameLabel]: "later" };
        await node.shim.createContainer(
          sandbox,
          containerOf("later", "web:1", { labels }),
          sandboxOf("web"),
        );
        return t.student.node_agent.runningContainers({ runtime: node.shim, docker: node.engine });
      });
      t.expect(reported, {
        en: "The pod shop/web has the running container app, and one that was created but not started. What the agent reports",
        zh: "Pod shop/web 有运行中的容器 app，还有一个已创建但未启动的容器。agent 上报的内容",
      }).toEqual(["shop/web/app"]);
    },
  );
}
