import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { DirectNode } from "./direct";
import { containerOf, NodeScene, sandboxOf } from "./node-scene";
import { podOf } from "./paths";
import type { Builder, Context } from "./student";

/** A pod that mounts a path of its node. */
export function mounting(name: string, path: string, namespace = "default"): Pod {
  return {
    metadata: { name, namespace },
    spec: { ...podOf(name, "app=web:1").spec!, volumes: [{ name: "host", hostPath: { path } }] },
  };
}

/** What the agent reports on a node where two pods run, one of them with a container that has ended. */
async function reported(t: Context, path: "shim" | "cri"): Promise<string[]> {
  const scene = new NodeScene(t, path, { images: ["web:1"] });
  for (const pod of [podOf("web", "app=web:1", "task=job:1"), podOf("db", "store=web:1")]) {
    await scene.call(`runPod(${pod.metadata?.name})`, (cri) =>
      t.student.kubelet.runPod(cri, scene.images, frozen(pod)),
    );
  }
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
      const found = (pods: readonly Pod[]) => t.student.node_agent.podsUsingDocker(frozen(pods));
      t.expect(
        found([
          mounting("builder", "/var/run/docker.sock", "ci"),
          podOf("web", "app=web:1"),
          mounting("logs", "/var/log"),
        ]),
        {
          en: "The pod ci/builder mounts /var/run/docker.sock, default/logs mounts /var/log, and default/web mounts nothing. Only ci/builder should be reported",
          zh: "Pod ci/builder 挂载 /var/run/docker.sock，default/logs 挂载 /var/log，default/web 没有挂载。只应报告 ci/builder",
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
          en: 'The pod "link" mounts /run/docker.sock, "folder" mounts /var/run/, "root" mounts /, and "other" mounts /var/run/dock. All but "other" can reach the socket, and should be reported',
          zh: "Pod link 挂载 /run/docker.sock，folder 挂载 /var/run/，root 挂载 /，other 挂载 /var/run/dock。除 other 外都能访问套接字，应被报告",
        },
      ).toEqual(["default/link", "default/folder", "default/root"]);
    },
  );

  lab.test(
    "removal.agent",
    {
      en: "The agent sees the pods with or without the shim",
      zh: "无论有没有 shim，agent 都看得到 Pod",
    },
    async (t) => {
      t.expect(await reported(t, "cri"), {
        en: "The node runs its pods on containerd, and Docker runs nothing. The agent should still report the running containers, but not the exited container web/task",
        zh: "节点用 containerd 运行 Pod，Docker 里没有容器。agent 仍应上报运行中的容器，但不包括已退出的 web/task",
      }).toEqual(["default/web/app", "default/db/store"]);
      t.expect(await reported(t, "shim"), {
        en: "On an older node that uses Docker through your DockerShim, the agent should report the same containers",
        zh: "在经过 DockerShim 使用 Docker 的旧节点上，agent 应上报同样的容器",
      }).toEqual(["default/web/app", "default/db/store"]);
    },
  );

  lab.test(
    "removal.paths",
    {
      en: "Only the socket and the directories above it count",
      zh: "只有挂载套接字本身或其上级目录的 Pod 才会被报告",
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
      ] as const) {
        for (const path of paths) {
          t.expect(t.student.node_agent.podsUsingDocker(frozen([mounting("agent", path)])), {
            en: `podsUsingDocker should report only a mount of the socket or a directory above it. Result for a pod that mounts ${path}`,
            zh: `只有挂载了套接字或其上级目录的 Pod 才应被报告。挂载 ${path} 时的结果`,
          }).toEqual(reported ? ["default/agent"] : []);
        }
      }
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
        t.student.node_agent.podsUsingDocker(
          frozen([pod("a", 4), pod("b", 2), pod("c", 3), pod("d", 0)]),
        ),
        {
          en: 'Namespaces "a" to "d" each have a pod named "agent". a/agent mounts both /run and /var/run, and c/agent mounts /run as its third volume. b/agent and d/agent mount neither. Each affected pod should be reported once',
          zh: "命名空间 a 到 d 各有一个名为 agent 的 Pod。a/agent 同时挂载 /run 和 /var/run，c/agent 的第三个卷是 /run，b/agent 和 d/agent 两者都没挂载。受影响的 Pod 应各报告一次",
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
      const pod = frozen({
        ...podOf("web", "app=web:1"),
        metadata: { name: "web", namespace: "shop", uid: "1" },
      });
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
        en: 'In the pod shop/web, the container "app" is running and another container has not started. The agent should report only "app"',
        zh: "Pod shop/web 的 app 在运行，另一个容器尚未启动。agent 只应上报 app",
      }).toEqual(["shop/web/app"]);
    },
  );
}
