import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { DirectNode, expectDoneOrError } from "./direct";
import { NodeScene } from "./node-scene";
import type { Builder, Context } from "./student";

/** A pod with these containers, each `name=image`. */
export function podOf(name: string, ...containers: readonly string[]): Pod {
  return {
    metadata: { name, namespace: "default", uid: `uid-${name}` },
    spec: {
      containers: containers.map((each) => {
        const [container = "", image = ""] = each.split("=");
        return { name: container, image };
      }),
    },
  };
}

/** Both ways from the kubelet to a running container. */
const paths = {
  cri: { en: "With containerd directly", zh: "直接连接 containerd" },
  shim: { en: "Through your DockerShim", zh: "经过你的 DockerShim" },
} as const;

const run = (t: Context, scene: NodeScene, pod: Pod) =>
  scene.call(`runPod(${pod.metadata?.name})`, (cri) =>
    t.student.kubelet.runPod(cri, scene.images, frozen(pod)),
  );

/** What the CRI shows of a node, without ids and times: this must be the same on every runtime. */
function seen(scene: NodeScene): Promise<string[]> {
  return scene.call("what does the CRI show?", async (cri) => {
    const shown: string[] = [];
    for (const { id, metadata } of await cri.listPodSandbox()) {
      const { state, network } = await cri.podSandboxStatus(id);
      shown.push(
        `${metadata.name}: ${state}, ${network.ip === "" ? "no address" : "has an address"}`,
      );
      for (const container of await cri.listContainers({ podSandboxId: id })) {
        const restarts = container.annotations["io.kubernetes.container.restartCount"];
        shown.push(
          `${metadata.name}/${container.metadata.name}: ${container.state}, restartCount ${restarts ?? "lost"}`,
        );
      }
    }
    return shown;
  });
}

export function pathTests(lab: Builder): void {
  lab.test(
    "pod.order",
    {
      en: "runPod creates the sandbox first, then one container after another",
      zh: "runPod 先创建沙箱，再逐个创建容器",
    },
    async (t) => {
      const scene = new NodeScene(t, "cri");
      await run(t, scene, podOf("web", "app=web:1", "sidecar=job:1"));
      t.expect(scene.calls, {
        en: "The pod has two containers whose images are not on the node. runPod should run the sandbox, then pull, create and start each container in turn. Calls to containerd",
        zh: "Pod 有两个容器，镜像都不在节点上。runPod 应先运行沙箱，再逐个拉取镜像、创建并启动容器。containerd 收到的调用",
      }).toEqual([
        "runPodSandbox",
        "pullImage",
        "createContainer",
        "startContainer",
        "pullImage",
        "createContainer",
        "startContainer",
      ]);
    },
  );

  lab.test(
    "pod.image-present",
    {
      en: "An image that is on the node is not pulled again",
      zh: "节点上已有的镜像不再拉取",
    },
    async (t) => {
      const scene = new NodeScene(t, "cri", { images: ["web:1"] });
      await run(t, scene, podOf("web", "app=web:1"));
      t.expect(scene.calls, {
        en: "The image is already on the node, so runPod should not pull it. Calls to containerd",
        zh: "镜像已经在节点上，runPod 不应再拉取。containerd 收到的调用",
      }).toEqual(["runPodSandbox", "createContainer", "startContainer"]);
    },
  );

  lab.test(
    "pod.shared-image",
    {
      en: "An image that two containers share is pulled once",
      zh: "两个容器共用的镜像只拉取一次",
    },
    async (t) => {
      const scene = new NodeScene(t, "cri");
      await run(t, scene, podOf("web", "app=web:1", "sidecar=web:1"));
      t.expect(scene.calls.filter((call) => call === "pullImage").length, {
        en: "Two containers use the same image, which was not on the node. It should be pulled only once. Number of pulls",
        zh: "两个容器使用同一个镜像，起初它不在节点上，只应拉取一次。拉取的次数",
      }).toBe(1);
    },
  );

  lab.test(
    "pod.same",
    {
      en: "The same pod looks the same on both runtimes",
      zh: "同一个 Pod 在两种运行时上看起来一样",
    },
    async (t) => {
      for (const path of ["cri", "shim"] as const) {
        const scene = new NodeScene(t, path);
        await run(t, scene, podOf("web", "app=web:1", "sidecar=web:1"));
        await run(t, scene, podOf("db", "store=web:1"));
        t.expect(await seen(scene), {
          en: `${paths[path].en}: after runPod, the pods "web" and "db" should be ready and running. State reported by the CRI`,
          zh: `${paths[path].zh}：runPod 之后，Pod web 和 db 都应就绪并在运行。CRI 显示的状态`,
        }).toEqual([
          "web: SANDBOX_READY, has an address",
          "web/app: CONTAINER_RUNNING, restartCount 0",
          "web/sidecar: CONTAINER_RUNNING, restartCount 0",
          "db: SANDBOX_READY, has an address",
          "db/store: CONTAINER_RUNNING, restartCount 0",
        ]);
      }
    },
  );

  lab.test(
    "pod.kill",
    {
      en: "killPod gives all containers one shared grace period, and stops the sandbox last",
      zh: "killPod：所有容器共用一段宽限期，沙箱最后停止",
    },
    async (t) => {
      for (const path of ["cri", "shim"] as const) {
        const scene = new NodeScene(t, path);
        const pod = podOf("web", "app=stubborn:1", "sidecar=stubborn:1");
        const sandbox = await run(t, scene, pod);
        const asked = scene.sim.now;
        await scene.call("killPod(web, 2000)", (cri) =>
          t.student.kubelet.killPod(cri, sandbox, 2_000),
        );
        const seconds = Math.floor((scene.sim.now - asked) / 1_000);
        t.expect([`after ${seconds} s`, ...(await seen(scene))], {
          en: `${paths[path].en}: both containers ignore SIGTERM, so killPod(web, 2000) should stop the pod after 2 s in total. Time taken, followed by the state that the CRI reports`,
          zh: `${paths[path].zh}：两个容器都不理会 SIGTERM，killPod(web, 2000) 停止 Pod 总共应耗时 2 s。用时和 CRI 显示的状态`,
        }).toEqual([
          "after 2 s",
          "web: SANDBOX_NOTREADY, no address",
          "web/app: CONTAINER_EXITED, restartCount 0",
          "web/sidecar: CONTAINER_EXITED, restartCount 0",
        ]);
      }
    },
  );

  lab.test(
    "pod.run-failure",
    {
      en: "runPod waits for every call, and fails if one fails",
      zh: "runPod 等待每一次调用，有一次失败就报错",
    },
    async (t) => {
      await t.failEachCall((calls) => {
        const node = new DirectNode(t);
        const pod = frozen(podOf("web", "app=web:1", "task=job:1"));
        return expectDoneOrError(t, node, calls, [
          "runPod(web)",
          () => t.student.kubelet.runPod(node.shim, node.images, pod),
          ["web/POD running", "web/app running", "web/task running"],
        ]);
      });
    },
  );

  lab.test(
    "pod.kill-failure",
    {
      en: "killPod stops only its own pod, and fails if a call fails",
      zh: "killPod 只停止自己的 Pod，有调用失败就报错",
    },
    async (t) => {
      await t.failEachCall(async (calls) => {
        const node = new DirectNode(t);
        await node.pod("db", "app");
        const [sandbox] = await node.pod("web", "app");
        const from = node.sim.now;
        let returned = false;
        const kill = async () => {
          await t.student.kubelet.killPod(node.shim, sandbox, 2_000);
          returned = true;
        };
        await expectDoneOrError(t, node, calls, [
          "killPod(web, 2000)",
          kill,
          ["db/POD running", "db/app running", "web/POD exited", "web/app exited"],
        ]);
        if (returned) {
          t.expect(node.sim.now - from, {
            en: "killPod(web, 2000) succeeded without giving a container that ignores SIGTERM its full grace period. Duration, in ms",
            zh: "killPod(web, 2000) 报告成功，但不理会 SIGTERM 的容器没有得到完整的宽限期。实际用时（ms）",
          }).toBeGreaterThanOrEqual(2_000);
        }
      });
    },
  );
}
