import type { Calls } from "@/lib/grader/harness/api";
import type { Around } from "@/labs/world/wrapped";
import { containerOf, NodeScene, sandboxOf } from "./node-scene";
import type { Builder, Context } from "./student";

/** What the runtime lists, and what really exists below it. */
async function nodeState({ runtime, runc, network }: NodeScene) {
  return {
    sandboxes: (await runtime.listPodSandbox()).map(({ state }): string => state),
    addresses: network.given.size,
    containers: (await runtime.listContainers()).length,
    inRunc: runc.show().map((container) => (container as { state: string }).state),
  };
}

/** Takes a pod through its life and checks the node after each call. Like the kubelet, it repeats a call that fails. With `stopFirst` false, it removes what is still running. */
async function expectLifecycle(
  t: Context,
  scene: NodeScene,
  stopFirst: boolean,
  calls?: Calls,
): Promise<void> {
  const { runtime } = scene;
  await scene.pull("stubborn:1");
  let pod = "";
  let id = "";

  const create = async (attempt: number) => {
    const config = containerOf("stubborn", { metadata: { name: "app", attempt } });
    id = await runtime.createContainer(pod, config, sandboxOf("web"));
  };

  const ready = { sandboxes: ["SANDBOX_READY"], addresses: 1 };
  const holds = (...inRunc: string[]) => ({ containers: inRunc.length, inRunc });

  const steps: [string, () => Promise<unknown>, Awaited<ReturnType<typeof nodeState>>][] = [
    [
      "runPodSandbox",
      async () => (pod = await runtime.runPodSandbox(sandboxOf("web"))),
      { ...ready, ...holds() },
    ],
    ["createContainer", () => create(0), { ...ready, ...holds("created") }],
    ["startContainer", () => runtime.startContainer(id), { ...ready, ...holds("running") }],
    ["stopContainer", () => runtime.stopContainer(id, 100), { ...ready, ...holds("exited") }],
    ["removeContainer", () => runtime.removeContainer(id), { ...ready, ...holds() }],
    ["createContainer", () => create(1), { ...ready, ...holds("created") }],
    ["startContainer", () => runtime.startContainer(id), { ...ready, ...holds("running") }],
    [
      "stopPodSandbox",
      () => runtime.stopPodSandbox(pod),
      { sandboxes: ["SANDBOX_NOTREADY"], addresses: 0, ...holds("exited") },
    ],
    [
      "removePodSandbox",
      () => runtime.removePodSandbox(pod),
      { sandboxes: [], addresses: 0, ...holds() },
    ],
  ];

  for (const [what, call, expected] of steps) {
    if (!stopFirst && what.startsWith("stop")) continue;

    const failedBefore = calls?.failed;
    let after: unknown;
    const observed = async () => {
      await call();
      after = await nodeState(scene);
    };
    if ((await scene.outcome(what, observed)) !== "no error") {
      if (what === "runPodSandbox") {
        t.expect(await nodeState(scene), {
          en: "runPodSandbox failed, so it should have torn down the network and removed the sandbox's record",
          zh: "runPodSandbox 失败了，它应当已经拆除网络，并删除沙箱的记录",
        }).toEqual({ sandboxes: [], addresses: 0, ...holds() });
      }
      // Whether a container stays listed after a failed delete is left open.
      if (calls?.failed === "delete" && !failedBefore) return;
      await scene.call(`${what} (retry)`, observed);
    }

    t.expect(after, {
      en: `${what} reported success, but the node's state shows that its work was not finished`,
      zh: `${what} 已报告成功，但从节点的状态看，工作还没有完成`,
    }).toEqual(expected);
    // Later steps would only repeat the run without a failure.
    if (calls?.failed && !failedBefore && what.endsWith("Container")) return;
  }
}

export function failureTests(lab: Builder): void {
  lab.test(
    "runtime.slow",
    { en: "A call returns only when its work is done", zh: "调用要等工作完成才返回" },
    async (t) => {
      const scene = NodeScene.slow(t);
      for (const stopFirst of [true, false]) await expectLifecycle(t, scene, stopFirst);
    },
  );

  lab.test(
    "runtime.any-failure",
    {
      en: "After any failure, repeating the call finishes the work",
      zh: "任何一步出错之后，重试都能把工作做完",
    },
    async (t) => {
      for (const stopFirst of [true, false]) {
        await t.failEachCall(
          (calls) => {
            const around: Around = async (call, _, run) => {
              const how = calls.next(call);
              if (call === "tearDown") await scene.sim.clock.sleep(10);
              if (how === undefined) return run();
              if (how === "lost-response") await run();
              throw new Error(`${call} failed`);
            };
            const scene: NodeScene = new NodeScene(t, { around });
            return expectLifecycle(t, scene, stopFirst, calls);
          },
          { lostResponses: /setUp/ },
        );
      }
    },
  );
}
