import type { Pod } from "@reconcile/api";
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
  cri: { en: "Straight to containerd", zh: "直接连接 containerd" },
  shim: { en: "Through your DockerShim", zh: "经过你的 DockerShim" },
} as const;

const run = (t: Context, scene: NodeScene, pod: Pod) =>
  scene.call(`runPod(${pod.metadata?.name})`, (cri) =>
    t.student.kubelet.runPod(cri, scene.images, pod),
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
        en: "The pod has two containers, each with an image that is not on the node yet. What containerd was asked to do, in order",
        zh: "Pod 有两个容器，镜像都还不在节点上。containerd 依次收到的调用",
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
        en: "The image is on the node already. What containerd was asked to do",
        zh: "镜像已经在节点上。containerd 依次收到的调用",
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
        en: "Two containers have the same image, which is not on the node yet. When the second one's turn comes, it is. The number of pulls",
        zh: "两个容器使用同一个镜像，起初它不在节点上，轮到第二个容器时已经在了。拉取的次数",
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
          en: `${paths[path].en}: what the CRI shows after runPod of web and db`,
          zh: `${paths[path].zh}：对 web 和 db 调用 runPod 之后，CRI 显示的内容`,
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
      en: "killPod: all containers have the same grace period, and the sandbox ends last",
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
          en: `${paths[path].en}: killPod(web, 2000), and both containers ignore SIGTERM. When it ended, and what the CRI shows then`,
          zh: `${paths[path].zh}：killPod(web, 2000)，两个容器都不理会 SIGTERM。何时结束，以及此时 CRI 显示的内容`,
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
        const pod = podOf("web", "app=web:1", "task=job:1");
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
        if (returned)
          t.expect(node.sim.now - from, {
            en: "killPod(web, 2000) reported success, but the container, which ignores SIGTERM, did not get its grace period. The ms it took",
            zh: "killPod(web, 2000) 报告成功，但不理会 SIGTERM 的容器没有得到完整的宽限期。实际用时（ms）",
          }).toBeGreaterThanOrEqual(2_000);
      });
    },
  );
}
