import { DockerError } from "@reconcile/api";
import { DirectNode, expectDoneOrError } from "./direct";
import type { Builder } from "./student";

export function failureTests(lab: Builder): void {
  lab.test(
    "errors.others",
    {
      en: "Only a 404 is ignored, and only when stopping or removing",
      zh: "只有 404 可以忽略，而且只在停止和删除时",
    },
    async (t) => {
      const node = new DirectNode(t);
      const [sandbox, id = ""] = await node.pod("web", "app");
      for (const error of [
        new DockerError(400, "bad request"),
        new DockerError(409, "conflict"),
        new Error("socket hang up"),
      ]) {
        node.around = () => Promise.reject(error);
        for (const [what, call] of [
          ["stopContainer", () => node.shim.stopContainer(id, 0)],
          ["removeContainer", () => node.shim.removeContainer(id)],
          ["listContainers", () => node.shim.listContainers()],
          ["containerStatus", () => node.shim.containerStatus(id)],
          ["podSandboxStatus", () => node.shim.podSandboxStatus(sandbox)],
        ] as const)
          t.expect((await node.sim.settle<unknown>(call())).kind, {
            en: `Docker fails with "${error.message}", so the promise of ${what} should be rejected`,
            zh: `Docker 返回错误“${error.message}”，${what} 的 Promise 应当被拒绝`,
          }).toBe("rejected");
      }
    },
  );

  lab.test(
    "stop.sandbox-order",
    {
      en: "stopPodSandbox gives no grace period, and stops the pause container last",
      zh: "stopPodSandbox 不留宽限期，最后才停止 pause 容器",
    },
    async (t) => {
      const node = new DirectNode(t);
      const [sandbox, app] = await node.pod("web", "app", "sidecar");
      const stopped: string[] = [];
      node.around = async (call, [id, timeout], run) => {
        if (id === app) await node.sim.clock.sleep(10);
        const result = await run();
        if (call === "stopContainer")
          stopped.push(id === sandbox ? "pause" : `container, timeout ${String(timeout)}`);
        return result;
      };
      await node.after("stopPodSandbox(web)", () => node.shim.stopPodSandbox(sandbox));
      t.expect(stopped, {
        en: "The order in which the pod's two containers and its pause container stopped, and their grace periods. One container needs 10 ms, and has to keep its network until then",
        zh: "Pod 的两个容器和 pause 容器停止的顺序，以及宽限期。其中一个容器需要 10 ms，在此之前它的网络必须还在",
      }).toEqual(["container, timeout 0", "container, timeout 0", "pause"]);
    },
  );

  lab.test(
    "remove.leftovers",
    {
      en: "Stopping and removing a pod goes on when a part of it is already gone",
      zh: "Pod 的一部分已经不在时，停止和删除照常进行",
    },
    async (t) => {
      for (const call of ["stopPodSandbox", "removePodSandbox"] as const)
        for (const gone of ["pause", "app"]) {
          const node = new DirectNode(t);
          const [sandbox, app = "", , job = ""] = await node.pod("web", "app", "sidecar", "job");
          await node.sim.drive(() => node.engine.stopContainer(job, 0));
          let pending: string | undefined = gone === "pause" ? sandbox : app;
          node.around = async (_call, _args, run) => {
            // The container disappears right after Docker's first response.
            const result = await run();
            if (pending) void node.engine.removeContainer(pending, { force: true }).catch(() => {});
            pending = undefined;
            return result;
          };
          const left = [gone === "pause" ? "app" : "POD", "sidecar", "job"].map(
            (name) => `web/${name} exited`,
          );
          t.expect(await node.after(`${call}(web)`, () => node.shim[call](sandbox)), {
            en: `The pod has the containers app, sidecar and job (exited). Somebody removes the ${gone} container during ${call}. What docker ps -a shows afterward`,
            zh: `Pod 有 app、sidecar 和 job（已退出）三个容器。${call} 执行期间，${gone} 容器被别人删除。之后 docker ps -a 显示的内容`,
          }).toEqual(call === "stopPodSandbox" ? left : []);
        }
    },
  );

  lab.test(
    "stop.any-failure",
    {
      en: "Stopping or removing a pod fails if any call to Docker fails",
      zh: "对 Docker 的任何一次调用失败，停止或删除 Pod 都要报错",
    },
    async (t) => {
      for (const [call, done] of [
        ["stopPodSandbox", ["web/POD exited", "web/app exited", "web/sidecar exited"]],
        ["removePodSandbox", []],
      ] as const)
        await t.failEachCall(async (calls) => {
          const node = new DirectNode(t);
          const [sandbox] = await node.pod("web", "app", "sidecar");
          await expectDoneOrError(t, node, calls, [
            `${call}(web)`,
            () => node.shim[call](sandbox),
            [...done],
          ]);
        });
    },
  );
}
