import { containerOf, NodeScene, sandboxOf } from "./node-scene";
import type { Builder } from "./student";

/** Stopping containers and sandboxes. */
export function stopTests(lab: Builder): void {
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

  lab.test(
    "runtime.stop-sandbox",
    {
      en: "Stopping a sandbox kills its containers and releases its IP address",
      zh: "停止沙箱会杀掉其中的容器，并释放 IP 地址",
    },
    async (t) => {
      const scene = NodeScene.slow(t);
      const web = await scene.sandbox("web");
      const other = await scene.sandbox("other");
      const inside = [await scene.container(web, "stubborn"), await scene.container(web)];
      const outside = await scene.container(other);
      await scene.call("StopPodSandbox web", () => scene.runtime.stopPodSandbox(web));
      const states = [];
      for (const id of [...inside, outside]) states.push(await scene.state(id));
      t.expect(states, {
        en: "stopPodSandbox should kill the pod's two containers with no grace period (exit code 137), and leave the other pod's container running",
        zh: "stopPodSandbox 应立即杀掉该 Pod 的两个容器（退出码 137），另一个 Pod 的容器应继续运行",
      }).toEqual(["CONTAINER_EXITED 137", "CONTAINER_EXITED 137", "CONTAINER_RUNNING"]);
      const { state, network } = await scene.call("PodSandboxStatus", () =>
        scene.runtime.podSandboxStatus(web),
      );
      t.expect(
        { state, ip: network.ip, addressesInUse: scene.network.given.size },
        {
          en: "A stopped sandbox should stay in the not-ready state until it is removed. Its IP address should be free for the next pod",
          zh: "已停止的沙箱在删除之前应保留，状态为未就绪。它的 IP 地址应已释放，可供下一个 Pod 使用",
        },
      ).toEqual({ state: "SANDBOX_NOTREADY", ip: "", addressesInUse: 1 });
    },
  );

  lab.test(
    "runtime.stopped-sandbox",
    { en: "No container starts in a stopped sandbox", zh: "已停止的沙箱里不能启动容器" },
    async (t) => {
      const scene = new NodeScene(t);
      const web = await scene.sandbox("web");
      await scene.pull("web:1");
      const id = await scene.call("CreateContainer web", () =>
        scene.runtime.createContainer(web, containerOf("web"), sandboxOf("web")),
      );
      await scene.call("StopPodSandbox web", () => scene.runtime.stopPodSandbox(web));
      t.expect(await scene.outcome("StartContainer web", () => scene.runtime.startContainer(id)), {
        en: "A container was created, and its sandbox was then stopped. startContainer should fail, because the pod no longer has a network",
        zh: "容器创建之后，它的沙箱被停止了。Pod 已经没有网络，所以 startContainer 应报错",
      }).toBe("FAILED_PRECONDITION");
    },
  );
}

/** Removing containers and sandboxes. */
export function removalTests(lab: Builder): void {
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
          en: "The pod had one running container and one that was only created. removePodSandbox should remove both, delete them from runc, and release the IP address",
          zh: "Pod 有一个运行中的容器和一个刚创建的容器。removePodSandbox 应删除两者（包括 runc 中的记录），并释放 IP 地址",
        },
      ).toEqual({ sandboxes: 0, containers: 0, inRunc: 0, addressesInUse: 0 });
    },
  );

  lab.test(
    "runtime.again",
    {
      en: "Stopping or removing a container or sandbox that is already gone is not an error",
      zh: "停止或删除已不存在的容器、沙箱时不报错",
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
        en: "All of these calls should succeed, in this order. The kubelet retries a call until it succeeds, so an error here would keep the pod from ever being deleted",
        zh: "依次执行的这些调用都应成功。kubelet 会重试到成功为止，这里一旦报错，Pod 就永远删不掉",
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
      const other = await scene.sandbox("other");
      const web = await scene.sandbox("web", "runsc");
      const outside = await scene.container(other);
      await scene.container(web, "stubborn");
      const before = scene.sim.now;
      await scene.call("StopPodSandbox web", () => scene.runtime.stopPodSandbox(web));
      t.expect(scene.sim.now - before, {
        en: "stopPodSandbox gives no grace period, so it should not wait for a container that ignores SIGTERM. Time taken, in ms",
        zh: "stopPodSandbox 不留宽限期，不应等待忽略 SIGTERM 的容器。实际耗时（毫秒）",
      }).toBe(0);
      await scene.call("RemovePodSandbox web", () => scene.runtime.removePodSandbox(web));
      await scene.sandbox("web");
      const left = await scene.runtime.listContainers();
      t.expect(
        left.map(({ id, state }) => `${id === outside ? "other" : "web"}: ${state}`),
        {
          en: 'The pod "web" was stopped and removed. Only the other pod\'s container should remain, and it should still be running',
          zh: "停止并删除 Pod web 之后，应只剩另一个 Pod 的容器，且仍在运行",
        },
      ).toEqual(["other: CONTAINER_RUNNING"]);
      t.expect(scene.runsc.show().length, {
        en: "The removed pod used the handler runsc, so its containers should be deleted from that runtime. Number of containers left",
        zh: "被删除的 Pod 使用 handler runsc，它的容器应从该运行时中删除。剩余的容器数",
      }).toBe(0);
    },
  );
}
