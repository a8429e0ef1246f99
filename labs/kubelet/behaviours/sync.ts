import type { Pod } from "@reconcile/api";
import { inSandbox, manifest, runtimeStatus } from "./forms";
import { OnePod } from "./one-pod";
import { noActions, ScriptedNode } from "./scripted-node";
import type { Builder } from "./student";

const image = (name: string, ref: string) => ({ name, image: ref });

export function syncTests(lab: Builder): void {
  lab.test(
    "sync.order",
    {
      en: "Sandbox first, then for each container: its image, create, start",
      zh: "先建沙箱，再对每个容器依次准备镜像、创建、启动",
    },
    async (t) => {
      const one = new OnePod(t);
      await one.pass(manifest([image("app", "web:1"), image("log", "slow:1")]));
      t.expect(one.calls, {
        en: "The calls to the runtime for a new pod with the containers app and log",
        zh: "为带有 app 和 log 的新 Pod，对运行时的各次调用",
      }).toEqual([
        "runPodSandbox",
        "pullImage web:1",
        "createContainer app",
        "startContainer app",
        "pullImage slow:1",
        "createContainer log",
        "startContainer log",
      ]);
    },
  );

  lab.test(
    "sync.init",
    {
      en: "Only what was decided is started",
      zh: "没有决定要启动的，就不启动",
    },
    async (t) => {
      const one = new OnePod(t);
      const pod = manifest(["app"], { initContainers: [image("migrate", "job:1")] });
      await one.pass(pod);
      const first = one.calls.filter((call) => call.startsWith("start"));
      await one.sim.advance(4_000);
      await one.pass(pod);
      t.expect(
        { first, later: one.calls.filter((call) => call.startsWith("start")).slice(first.length) },
        {
          en: "What is started in the first pass, and after the init container migrate has succeeded",
          zh: "第一轮启动了什么；init 容器 migrate 成功之后又启动了什么",
        },
      ).toEqual({ first: ["startContainer migrate"], later: ["startContainer app"] });
    },
  );

  lab.test(
    "sync.count",
    {
      en: "A restart makes a new container, which counts those before it",
      zh: "重启就是创建新容器，并记下这是第几个",
    },
    async (t) => {
      const one = new OnePod(t);
      const pod = manifest([image("app", "fails:1")]);
      await one.pass(pod);
      await one.sim.advance(1_000);
      await one.pass(pod);
      const { containers } = await one.look(pod);
      t.expect(
        containers.map(({ restartCount, state }) => `number ${restartCount}: ${state}`),
        {
          en: "The pod's containers after app has exited and a second pass. The number is metadata.attempt in the container's config; the runtime refuses to make two with the same one",
          zh: "app 退出并再过一轮之后，Pod 里的容器。编号即容器配置里的 metadata.attempt，编号相同的容器运行时拒绝创建",
        },
      ).toEqual(["number 1: running", "number 0: exited"]);
    },
  );

  lab.test(
    "sync.waits",
    {
      en: "A container that keeps exiting is not started before its delay is over",
      zh: "反复退出的容器，没到时间就不启动",
    },
    async (t) => {
      const one = new OnePod(t);
      const pod = manifest([image("app", "fails:1")]);
      const passes: string[][] = [];
      for (const wait of [0, 1_000, 1_000, 10_000]) {
        await one.sim.advance(wait);
        passes.push(await one.pass(pod));
      }
      t.expect(passes, {
        en: "What syncPod returns at 0, 1, 2 and 12 s. The container exits half a second after each start",
        zh: "第 0、1、2、12 秒时 syncPod 的返回值。容器每次启动半秒后退出",
      }).toEqual([[], [], ["app: CrashLoopBackOff"], []]);
    },
  );

  lab.test(
    "sync.others",
    {
      en: "One image that cannot be pulled does not keep the other containers from starting",
      zh: "一个镜像拉不下来，不影响其他容器启动",
    },
    async (t) => {
      const one = new OnePod(t);
      const errors = await one.pass(manifest([image("app", "missing:1"), image("log", "web:1")]));
      t.expect(
        { errors, started: one.calls.filter((call) => call.startsWith("start")) },
        {
          en: "No registry has the image of app. What syncPod returns, and what is started",
          zh: "所有仓库都没有 app 的镜像。syncPod 的返回值，以及启动了什么",
        },
      ).toEqual({ errors: ["app: ErrImagePull"], started: ["startContainer log"] });
    },
  );

  lab.test(
    "sync.replace",
    {
      en: "A container is stopped before another one takes its place",
      zh: "先停掉旧容器，再启动新容器",
    },
    async (t) => {
      const one = new OnePod(t);
      await one.pass(manifest([image("app", "web:1")]));
      one.calls.length = 0;
      await one.pass(manifest([image("app", "web:2")]));
      t.expect(one.calls, {
        en: "The calls to the runtime when the manifest's image changes from web:1 to web:2",
        zh: "清单里的镜像从 web:1 改成 web:2 时，对运行时的各次调用",
      }).toEqual([
        "stopContainer app",
        "pullImage web:2",
        "createContainer app",
        "startContainer app",
      ]);
    },
  );

  lab.test(
    "sync.again",
    {
      en: "When the sandbox is lost, the pod is stopped and comes back in a new one",
      zh: "沙箱丢失时，Pod 先结束，再在新沙箱里重新运行",
    },
    async (t) => {
      const one = new OnePod(t);
      const pod = manifest([image("app", "web:1")]);
      await one.pass(pod);
      const [sandbox] = (await one.look(pod)).sandboxes;
      one.sim.note("the sandbox is stopped from outside");
      await one.runtime.stopPodSandbox(sandbox?.id ?? "");
      await one.pass(pod);
      const { sandboxes, containers } = await one.look(pod);
      t.expect(
        {
          sandboxes: sandboxes.map(({ attempt, state }) => `${attempt}: ${state}`),
          app:
            containers[0]?.sandboxId === sandboxes[0]?.id ? containers[0]?.state : "in no sandbox",
        },
        {
          en: "The pod's sandboxes by their attempt, and the newest container app",
          zh: "Pod 的各个沙箱（按 attempt），以及最新的 app 容器",
        },
      ).toEqual({ sandboxes: ["1: ready", "0: notReady"], app: "running" });
    },
  );

  lab.test(
    "sync.kinds",
    {
      en: "Ephemeral containers start first, then init containers, then regular ones",
      zh: "先启动临时容器，再启动 init 容器，最后是普通容器",
    },
    async (t) => {
      const node = new ScriptedNode(t);
      const pod = manifest(["log", "app"], {
        initContainers: [image("fetch", "web:1"), image("proxy", "web:1")],
        ephemeralContainers: [image("debug", "web:1")],
      });
      const actions = {
        ...noActions,
        containersToStart: [1],
        initContainersToStart: [1],
        ephemeralContainersToStart: [0],
      };
      await node.run(() =>
        t.student.sync_pod.syncPod(pod, runtimeStatus(inSandbox()), actions, node.services),
      );
      t.expect(
        node.begun.filter((call) => call.includes("startContainer")),
        {
          en: "The actions name the container app, the init container proxy and the ephemeral container debug. When each was started, if every call to the runtime takes 1 s",
          zh: "动作里要启动普通容器 app、init 容器 proxy 和临时容器 debug。运行时的每次调用需要 1 秒，各个容器启动的时间",
        },
      ).toEqual([
        "1 s: startContainer new debug",
        "3 s: startContainer new proxy",
        "5 s: startContainer new app",
      ]);
    },
  );

  lab.test(
    "sync.any-failure",
    {
      en: "Each step waits for the one before, and a failure of the runtime is not lost",
      zh: "每一步都等上一步完成，运行时的错误不会丢失",
    },
    async (t) => {
      const containers = runtimeStatus(inSandbox({ app: "running" }));
      const restart = {
        ...noActions,
        containersToStart: [0],
        containersToKill: [{ id: "id-app", reason: "changed" as const }],
      };
      const started = (at: number, sandbox: number) => [
        `${at} s: createContainer app, attempt 1, in sandbox-${sandbox}`,
        `${at + 1} s: startContainer new app`,
      ];
      const killed = ["0 s: stopContainer app", "1 s: stopPodSandbox sandbox-0"];
      for (const [actions, expected] of [
        [restart, ["0 s: stopContainer app", ...started(1, 0)]],
        [
          { ...restart, killPod: true, containersToKill: [], createSandbox: true, attempt: 1 },
          [...killed, "2 s: runPodSandbox attempt 1", ...started(3, 1)],
        ],
        [{ ...noActions, killPod: true }, killed],
      ] as const)
        await t.failEachCall(async (calls) => {
          const node = new ScriptedNode(t, calls);
          let reported = false;
          const ended = await node.run(async () => {
            const errors = await t.student.sync_pod.syncPod(
              manifest(["app"]),
              containers,
              actions,
              node.services,
            );
            reported = t.student.start_error.isStartError(errors.get("app"));
          });
          const failedAt = expected.findIndex(
            (call) => `runtime.${call.split(" ")[2]}` === calls.failed,
          );
          t.expect(node.begun, {
            en: "The calls of syncPod to a runtime in which each takes 1 s. After a call that fails, the steps that depend on it must not follow",
            zh: "syncPod 对运行时的各次调用，每次需要 1 秒。某次调用失败之后，依赖它的步骤不能继续",
          }).toEqual(expected.slice(0, failedAt < 0 ? undefined : failedAt + 1));
          t.expect(reported ? "fails" : ended, {
            en: "syncPod should wait for all its calls, and must not hide a failure: the kubelet would never try again",
            zh: "syncPod 应当等待所有调用完成，并且不能隐瞒失败，否则 kubelet 不会重试",
          }).toBe(calls.failed ? "fails" : "succeeds");
        });
    },
  );

  lab.test(
    "sync.own-back-off",
    {
      en: "Each container of each pod has its own back-off",
      zh: "每个 Pod 的每个容器各有各的退避",
    },
    async (t) => {
      const node = new ScriptedNode(t);
      await node.sim.advance(5_000);
      const restart = async (pod: Pod, index: number) => {
        const { sandboxes, containers } = runtimeStatus(
          inSandbox({ app: "exited 1", log: "exited 1" }),
        );
        const status = {
          sandboxes,
          containers: containers.map((each) => ({ ...each, finishedAt: node.sim.now })),
        };
        const errors = await node.sim.drive(() =>
          t.student.sync_pod.syncPod(
            pod,
            status,
            { ...noActions, containersToStart: [index] },
            node.services,
          ),
        );
        return [...errors.values()].map(({ reason }) => reason);
      };
      const pod = manifest(["app", "log"]);
      await restart(pod, 0);
      t.expect(await restart(pod, 1), {
        en: "app has been restarted once, and now log crashes for the first time, with the same image. The errors from syncPod",
        zh: "app 已重启过一次，现在使用同一镜像的 log 第一次崩溃。syncPod 返回的错误",
      }).toEqual([]);
      t.expect(await restart(manifest(["app", "log"], {}, { uid: "another" }), 0), {
        en: "The pod was replaced by one with the same name and another uid, whose app crashes for the first time. The errors from syncPod",
        zh: "Pod 被另一个同名但 uid 不同的 Pod 取代，新 Pod 的 app 第一次崩溃。syncPod 返回的错误",
      }).toEqual([]);
    },
  );

  lab.test(
    "sync.history",
    {
      en: "The back-off counts from the newest exit, and the attempt from the newest container",
      zh: "退避从最近一次退出算起，attempt 从最新的容器算起",
    },
    async (t) => {
      const node = new ScriptedNode(t);
      const { sandboxes, containers } = runtimeStatus(
        inSandbox({ log: "exited 1", app: "created before, exited 0 before, exited 1 before" }),
      );
      const [finished, counts] = [
        [900, 0, 700, 600],
        [9, 7, 6, 5],
      ];
      const status = {
        sandboxes,
        containers: containers.map((each, i) => ({
          ...each,
          finishedAt: finished[i] ?? 0,
          restartCount: counts[i] ?? 0,
        })),
      };
      const asked: unknown[] = [];
      node.services.backOff.delay = (_key, finishedAt) => {
        asked.push(finishedAt);
        return 0;
      };
      await node.run(() =>
        t.student.sync_pod.syncPod(
          manifest(["app", "log"]),
          status,
          { ...noActions, containersToStart: [0] },
          node.services,
        ),
      );
      t.expect(asked, {
        en: "In an earlier sandbox, app exited at 600 ms and at 700 ms, and was then created but never started. The finishedAt that backOff.delay got",
        zh: "在以前的沙箱里，app 先后于 600 ms 和 700 ms 退出，之后又创建了一个但从未启动。传给 backOff.delay 的 finishedAt",
      }).toEqual([700]);
      t.expect(node.begun[0], {
        en: "The runtime has three containers named app, and the newest has restartCount 7. The first call to the runtime",
        zh: "运行时里有三个名为 app 的容器，最新的 restartCount 为 7。对运行时的第一次调用",
      }).toBe("0 s: createContainer app, attempt 8, in sandbox-0");
    },
  );

  lab.test(
    "sync.all-errors",
    {
      en: "Every container that cannot start has its own error, and the back-off comes before the pull",
      zh: "每个不能启动的容器各有自己的错误，先看退避再拉镜像",
    },
    async (t) => {
      const node = new ScriptedNode(t);
      const pod = manifest([image("app", "missing:1"), image("log", "missing:1"), "web"], {
        initContainers: [image("proxy", "missing:1")],
      });
      node.services.backOff.delay = (_key, finishedAt) => (finishedAt === undefined ? 0 : 40_000);
      const status = runtimeStatus(inSandbox({ app: "exited 1" }));
      const actions = { ...noActions, initContainersToStart: [0], containersToStart: [0, 1, 2] };
      const errors = await node.sim.drive(() =>
        t.student.sync_pod.syncPod(pod, status, actions, node.services),
      );
      t.expect(Object.fromEntries([...errors].map(([name, { reason }]) => [name, reason])), {
        en: "The images of proxy, app and log cannot be pulled, and app is also in back-off. The errors from syncPod",
        zh: "proxy、app 和 log 的镜像都拉不下来，app 还处于退避期间。syncPod 返回的错误",
      }).toEqual({ proxy: "ErrImagePull", app: "CrashLoopBackOff", log: "ErrImagePull" });
      t.expect(errors.get("app")?.message, {
        en: "The message for app should name the delay that backOff.delay returned",
        zh: "app 的错误信息里应当写明 backOff.delay 返回的等待时间",
      }).toContain("back-off 40s");
    },
  );
}
