import { containerOf, NodeScene, sandboxOf } from "./node-scene";
import type { Builder } from "./student";

export function endingTests(lab: Builder): void {
  lab.test(
    "runtime.stop-sandbox",
    {
      en: "Stopping a sandbox ends its containers and frees its address",
      zh: "停止沙箱会结束其中的容器，并归还地址",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const [web, other] = [await scene.sandbox("web"), await scene.sandbox("other")];
      const inside = [await scene.container(web, "stubborn"), await scene.container(web)];
      const outside = await scene.container(other);
      await scene.call("StopPodSandbox web", () => scene.runtime.stopPodSandbox(web));
      const states = [];
      for (const id of [...inside, outside]) states.push(await scene.state(id));
      t.expect(states, {
        en: "The two containers of the stopped pod, and one of another pod. Exit code 137 means killed: there is no grace period here",
        zh: "被停止的 Pod 的两个容器，以及另一个 Pod 的容器。137 表示被强制结束：这里没有宽限期",
      }).toEqual(["CONTAINER_EXITED 137", "CONTAINER_EXITED 137", "CONTAINER_RUNNING"]);
      const { state, network } = await scene.call("PodSandboxStatus", () =>
        scene.runtime.podSandboxStatus(web),
      );
      t.expect(
        { state, ip: network.ip, addressesInUse: scene.network.given.size },
        {
          en: "The stopped sandbox. It stays until it is removed, but its address is free for the next pod",
          zh: "停止之后的沙箱。删除之前它一直在，但地址已经可以给下一个 Pod 使用",
        },
      ).toEqual({ state: "SANDBOX_NOTREADY", ip: "", addressesInUse: 1 });
    },
  );

  lab.test(
    "runtime.remove-sandbox",
    { en: "Removing a sandbox leaves nothing behind", zh: "删除沙箱之后什么都不留下" },
    async (t) => {
      const scene = new NodeScene(t);
      const web = await scene.sandbox("web");
      await scene.container(web);
      await scene.call("CreateContainer job", async () => {
        await scene.images.pullImage({ image: "job:1" });
        return scene.runtime.createContainer(web, containerOf("job"), sandboxOf("web"));
      });
      await scene.call("RemovePodSandbox web", () => scene.runtime.removePodSandbox(web));
      const listed = await scene.call("ListContainers, ListPodSandbox", async () => ({
        sandboxes: (await scene.runtime.listPodSandbox()).length,
        containers: (await scene.runtime.listContainers()).length,
      }));
      t.expect(
        {
          ...listed,
          inRunc: scene.runc.show().length,
          addressesInUse: scene.network.given.size,
        },
        {
          en: "After removePodSandbox of a pod with a running and a created container. Whatever stays in runc fills up the disk, pod by pod",
          zh: "Pod 里有一个运行中的容器和一个刚创建的容器，removePodSandbox 之后的情况。残留在 runc 里的东西会随着一个个 Pod 占满磁盘",
        },
      ).toEqual({ sandboxes: 0, containers: 0, inRunc: 0, addressesInUse: 0 });
    },
  );

  lab.test(
    "runtime.again",
    {
      en: "Stopping or removing what is already gone is not an error",
      zh: "停止或删除已经不在的东西，不报错",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const web = await scene.sandbox("web");
      const id = await scene.container(web);
      const { runtime } = scene;
      const calls: [string, () => Promise<void>][] = [
        ["StopContainer", () => runtime.stopContainer(id, 1_000)],
        ["StopContainer again", () => runtime.stopContainer(id, 1_000)],
        ["RemoveContainer", () => runtime.removeContainer(id)],
        ["RemoveContainer again", () => runtime.removeContainer(id)],
        ["StopContainer, removed", () => runtime.stopContainer(id, 1_000)],
        ["RemovePodSandbox", () => runtime.removePodSandbox(web)],
        ["StopPodSandbox, removed", () => runtime.stopPodSandbox(web)],
        ["RemovePodSandbox again", () => runtime.removePodSandbox(web)],
      ];
      const ends: Record<string, string> = {};
      for (const [what, call] of calls) ends[what] = await scene.outcome(what, call);
      t.expect(ends, {
        en: "How the calls end, in this order. The kubelet repeats a call until it succeeds, so with an error here, the pod could never be deleted",
        zh: "依次调用的结果。kubelet 会重复调用直到成功，所以这里一旦报错，Pod 就永远删不掉",
      }).toEqual(Object.fromEntries(calls.map(([what]) => [what, "no error"])));
    },
  );

  lab.test(
    "runtime.remove-one",
    {
      en: "Removing a pod leaves other pods alone, and frees its name",
      zh: "删除一个 Pod 不影响其他 Pod，它的名称可以再用",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const [other, web] = [await scene.sandbox("other"), await scene.sandbox("web", "runsc")];
      const outside = await scene.container(other);
      await scene.container(web, "stubborn");
      const before = scene.sim.now;
      await scene.call("StopPodSandbox web", () => scene.runtime.stopPodSandbox(web));
      t.expect(scene.sim.now - before, {
        en: "stopPodSandbox gives no grace period. The ms it took for a container that ignores SIGTERM",
        zh: "stopPodSandbox 不留宽限期。容器不理会 SIGTERM 时，它用了多少毫秒",
      }).toBe(0);
      await scene.call("RemovePodSandbox web", () => scene.runtime.removePodSandbox(web));
      await scene.sandbox("web");
      const left = await scene.runtime.listContainers();
      t.expect(
        left.map(({ id, state }) => `${id === outside ? "other" : "web"}: ${state}`),
        {
          en: "The containers on the node, by pod, after the pod web was stopped and removed",
          zh: "停止并删除 Pod web 之后，节点上各个 Pod 的容器",
        },
      ).toEqual(["other: CONTAINER_RUNNING"]);
      t.expect(scene.runsc.show().length, {
        en: "The removed pod used the handler runsc. The number of containers left in that runtime",
        zh: "被删除的 Pod 使用 handler runsc。这个低层运行时里剩下的容器数",
      }).toBe(0);
    },
  );
}
