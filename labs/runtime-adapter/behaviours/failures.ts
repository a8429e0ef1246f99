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
        ] as const) {
          t.expect((await node.sim.settle<unknown>(call())).kind, {
            en: `Docker failed with "${error.message}", so ${what} should fail too`,
            zh: `Docker 返回错误“${error.message}”，${what} 也应报错`,
          }).toBe("rejected");
        }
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
        en: "Both containers should be stopped with no grace period. The pause container should stop last, because they need its network. Stop order and timeouts",
        zh: "两个容器应不留宽限期地停止。它们还需要网络，所以 pause 容器应最后停止。停止的顺序和宽限期",
      }).toEqual(["container, timeout 0", "container, timeout 0", "pause"]);
    },
  );

  lab.test(
    "remove.leftovers",
    {
      en: "Stopping or removing a pod succeeds even if some of its containers are gone",
      zh: "Pod 的部分容器已不存在时，停止和删除照常进行",
    },
    async (t) => {
      for (const call of ["stopPodSandbox", "removePodSandbox"] as const) {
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
            en: `The pod has the containers "app", "sidecar" and "job" (exited). The ${gone} container was removed during ${call}, which should still finish its work. Output of docker ps -a`,
            zh: `Pod 有容器 app、sidecar 和 job（已退出）。${call} 执行期间，${gone} 容器被别人删除，但调用仍应完成。docker ps -a 的内容`,
          }).toEqual(call === "stopPodSandbox" ? left : []);
        }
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
      ] as const) {
        await t.failEachCall(async (calls) => {
          const node = new DirectNode(t);
          const [sandbox] = await node.pod("web", "app", "sidecar");
          await expectDoneOrError(t, node, calls, [
            `${call}(web)`,
            () => node.shim[call](sandbox),
            [...done],
          ]);
        });
      }
    },
  );
}
