import type { Pod } from "@reconcile/api";
import { inSandbox, manifest, runtimeStatus } from "./forms";
import { OnePod } from "./one-pod";
import { noActions, ScriptedNode } from "./scripted-node";
import type { Builder } from "./student";

const image = (name: string, ref: string) => ({ name, image: ref });

/** The runtime calls that carry out the actions. */
export function startTests(lab: Builder): void {
  lab.test(
    "sync.order",
    {
      en: "syncPod creates the sandbox, then pulls, creates and starts each container",
      zh: "syncPod 先创建沙箱，再逐个拉取镜像、创建并启动容器",
    },
    async (t) => {
      const one = new OnePod(t);
      await one.pass(manifest([image("app", "web:1"), image("log", "slow:1")]));
      t.expect(one.calls, {
        en: 'syncPod made the wrong runtime calls for a new pod with the containers "app" and "log"',
        zh: "对于有 app 和 log 两个容器的新 Pod，syncPod 对运行时的调用不正确",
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
      en: "syncPod starts only the containers listed in the actions",
      zh: "syncPod 只启动动作中列出的容器",
    },
    async (t) => {
      const pod = manifest(["app"], { initContainers: [image("migrate", "job:1")] });
      const listStarts = async (actions: typeof noActions) => {
        const node = new ScriptedNode(t);
        await node.run(() => node.syncPod(pod, runtimeStatus(inSandbox()), actions));
        return node.begun.filter((call) => call.includes("startContainer"));
      };
      t.expect(await listStarts({ ...noActions, initContainersToStart: [0] }), {
        en: 'The actions list only the init container "migrate", so syncPod should not start the container "app" yet',
        zh: "动作里只有 Init 容器 migrate，syncPod 此时不应启动 app",
      }).toEqual(["1 s: startContainer new migrate"]);
      t.expect(await listStarts({ ...noActions, containersToStart: [0] }), {
        en: 'The actions list only the container "app", so syncPod should not start the init container "migrate"',
        zh: "动作里只有容器 app，syncPod 不应启动 Init 容器 migrate",
      }).toEqual(["1 s: startContainer new app"]);
    },
  );

  lab.test(
    "sync.count",
    {
      en: "A restart creates a new container with the next attempt number",
      zh: "重启会创建新容器，attempt 加一",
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
          en: 'The container "app" exited, and the pod was synced again. The new container should have number 1 (metadata.attempt in its config). The runtime rejects a duplicate number',
          zh: "容器 app 退出后再次同步 Pod，新容器的编号（配置中的 metadata.attempt）应为 1。运行时会拒绝重复的编号",
        },
      ).toEqual(["number 1: running", "number 0: exited"]);
    },
  );

  lab.test(
    "sync.replace",
    {
      en: "A container is stopped before its replacement starts",
      zh: "先停掉旧容器，再启动新容器",
    },
    async (t) => {
      const one = new OnePod(t);
      await one.pass(manifest([image("app", "web:1")]));
      one.calls.length = 0;
      await one.pass(manifest([image("app", "web:2")]));
      t.expect(one.calls, {
        en: "The image changed from web:1 to web:2. syncPod should stop the old container before it pulls the image and starts the new one",
        zh: "镜像从 web:1 改为 web:2。syncPod 应先停止旧容器，再拉取镜像并启动新容器",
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
      en: "When the sandbox is lost, syncPod restarts the pod in a new one",
      zh: "沙箱丢失后，syncPod 在新沙箱中重新运行 Pod",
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
          en: "The pod's first sandbox (attempt 0) was stopped from outside the kubelet. After the next sync, the container should be running in a new sandbox with attempt 1",
          zh: "0 号沙箱被外部停止。下一次同步后，app 应运行在 attempt 为 1 的新沙箱中",
        },
      ).toEqual({ sandboxes: ["1: ready", "0: notReady"], app: "running" });
    },
  );

  lab.test(
    "sync.kinds",
    {
      en: "Ephemeral containers start first, then init containers, then regular ones",
      zh: "先启动临时容器，再启动 Init 容器，最后是普通容器",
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
      await node.run(() => node.syncPod(pod, runtimeStatus(inSandbox()), actions));
      t.expect(
        node.begun.filter((call) => call.includes("startContainer")),
        {
          en: 'The actions start the ephemeral container "debug", the init container "proxy" and the container "app". They should start one at a time, in that order. Each runtime call takes 1 s',
          zh: "动作要求启动临时容器 debug、Init 容器 proxy 和普通容器 app，应按此顺序逐个启动。每次运行时调用耗时 1 秒",
        },
      ).toEqual([
        "1 s: startContainer new debug",
        "3 s: startContainer new proxy",
        "5 s: startContainer new app",
      ]);
    },
  );
}

/** Containers that cannot start yet, and runtime calls that fail. */
export function startErrorTests(lab: Builder): void {
  lab.test(
    "sync.waits",
    {
      en: "A crashing container is not restarted until its back-off has passed",
      zh: "反复退出的容器要等退避结束才重启",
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
        en: "The container exits 0.5 s after each start, and syncPod runs at 0, 1, 2 and 12 s. Only the sync at 2 s should return CrashLoopBackOff",
        zh: "容器每次启动 0.5 秒后退出，syncPod 分别在第 0、1、2、12 秒执行。只有第 2 秒的那次应返回 CrashLoopBackOff",
      }).toEqual([[], [], ["app: CrashLoopBackOff"], []]);
    },
  );

  lab.test(
    "sync.others",
    {
      en: "A failed image pull does not stop other containers from starting",
      zh: "一个镜像拉取失败，不影响其他容器启动",
    },
    async (t) => {
      const one = new OnePod(t);
      const errors = await one.pass(manifest([image("app", "missing:1"), image("log", "web:1")]));
      t.expect(
        { errors, started: one.calls.filter((call) => call.startsWith("start")) },
        {
          en: 'The image of the container "app" cannot be pulled. syncPod should return ErrImagePull for "app", and still start the container "log"',
          zh: "app 的镜像无法拉取。syncPod 应为 app 返回 ErrImagePull，并照常启动 log",
        },
      ).toEqual({ errors: ["app: ErrImagePull"], started: ["startContainer log"] });
    },
  );

  lab.test(
    "sync.any-failure",
    {
      en: "syncPod awaits each step, and does not swallow runtime errors",
      zh: "syncPod 等待每一步完成，且不吞掉运行时错误",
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
      ] as const) {
        await t.failEachCall(async (calls) => {
          const node = new ScriptedNode(t, calls);
          let reported = false;
          const ended = await node.run(async () => {
            const errors = await node.syncPod(manifest(["app"]), containers, actions);
            reported = t.student.start_error.isStartError(errors.get("app"));
          });
          const failedAt = expected.findIndex(
            (call) => `runtime.${call.split(" ")[2]}` === calls.failed,
          );
          t.expect(node.begun, {
            en: "Each runtime call takes 1 s. syncPod should make one call at a time, and skip the steps that depend on a failed call",
            zh: "每次运行时调用耗时 1 秒。syncPod 应逐个调用；某次调用失败后，不应继续执行依赖它的步骤",
          }).toEqual(expected.slice(0, failedAt < 0 ? undefined : failedAt + 1));
          t.expect(reported ? "fails" : ended, {
            en: "syncPod should await all its calls and report any failure. Otherwise the kubelet never retries",
            zh: "syncPod 应等待所有调用完成，并报告失败，否则 kubelet 不会重试",
          }).toBe(calls.failed ? "fails" : "succeeds");
        });
      }
    },
  );

  lab.test(
    "sync.own-back-off",
    {
      en: "Each container of each pod has its own back-off",
      zh: "每个 Pod 的每个容器单独计算退避",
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
          node.syncPod(pod, status, { ...noActions, containersToStart: [index] }),
        );
        return [...errors.values()].map(({ reason }) => reason);
      };
      const pod = manifest(["app", "log"]);
      await restart(pod, 0);
      t.expect(await restart(pod, 1), {
        en: 'The container "app" has been restarted once. Now the container "log", which has the same image, crashes for the first time. It should restart without a back-off error',
        zh: "app 已重启过一次，现在使用同一镜像的 log 第一次崩溃。log 应立即重启，不应返回退避错误",
      }).toEqual([]);
      t.expect(await restart(manifest(["app", "log"], {}, { uid: "another" }), 0), {
        en: 'A new pod has the same name but a different uid, and its container "app" crashes for the first time. It should not inherit the old pod\'s back-off',
        zh: "新 Pod 与旧 Pod 同名但 uid 不同，它的 app 第一次崩溃。它不应继承旧 Pod 的退避",
      }).toEqual([]);
    },
  );

  lab.test(
    "sync.history",
    {
      en: "The back-off uses the latest exit time, and the attempt number follows the newest container",
      zh: "退避从最近一次退出算起，attempt 在最新容器的基础上递增",
    },
    async (t) => {
      const node = new ScriptedNode(t);
      const { sandboxes, containers } = runtimeStatus(
        inSandbox({ log: "exited 1", app: "created before, exited 0 before, exited 1 before" }),
      );
      const finished = [900, 0, 700, 600];
      const counts = [9, 7, 6, 5];
      const status = {
        sandboxes,
        containers: containers.map((each, i) => ({
          ...each,
          finishedAt: finished[i] ?? 0,
          restartCount: counts[i] ?? 0,
        })),
      };
      const asked: unknown[] = [];
      node.backOff.delay = (_key, finishedAt) => {
        asked.push(finishedAt);
        return 0;
      };
      await node.run(() =>
        node.syncPod(manifest(["app", "log"]), status, { ...noActions, containersToStart: [0] }),
      );
      t.expect(asked, {
        en: 'In an earlier sandbox, two containers named "app" exited, at 600 ms and at 700 ms. A third container was created but never started. backOff.delay should get the latest exit time as finishedAt',
        zh: "在以前的沙箱里，app 先后于 600 ms 和 700 ms 退出，之后又创建了一个容器但从未启动。传给 backOff.delay 的 finishedAt 应是最近一次退出的时间",
      }).toEqual([700]);
      t.expect(node.begun[0], {
        en: 'The runtime has three containers named "app", and the newest has restartCount 7. The new container should be created with attempt 8',
        zh: "运行时里有三个名为 app 的容器，最新的 restartCount 为 7。新容器的 attempt 应为 8",
      }).toBe("0 s: createContainer app, attempt 8, in sandbox-0");
    },
  );

  lab.test(
    "sync.all-errors",
    {
      en: "Each container gets its own start error, and the back-off is checked before the pull",
      zh: "每个容器分别记录启动错误，且先检查退避再拉取镜像",
    },
    async (t) => {
      const node = new ScriptedNode(t);
      const pod = manifest([image("app", "missing:1"), image("log", "missing:1"), "web"], {
        initContainers: [image("proxy", "missing:1")],
      });
      node.backOff.delay = (_key, finishedAt) => (finishedAt === undefined ? 0 : 40_000);
      const status = runtimeStatus(inSandbox({ app: "exited 1" }));
      const actions = { ...noActions, initContainersToStart: [0], containersToStart: [0, 1, 2] };
      const errors = await node.sim.drive(() => node.syncPod(pod, status, actions));
      t.expect(Object.fromEntries([...errors].map(([name, { reason }]) => [name, reason])), {
        en: 'The images of the containers "proxy", "app" and "log" cannot be pulled, and "app" is also in back-off. syncPod should return an error for each, with CrashLoopBackOff for "app"',
        zh: "proxy、app 和 log 的镜像都无法拉取，app 还处于退避期。syncPod 应为三者各返回一个错误，其中 app 的是 CrashLoopBackOff",
      }).toEqual({ proxy: "ErrImagePull", app: "CrashLoopBackOff", log: "ErrImagePull" });
      t.expect(errors.get("app")?.message, {
        en: 'The error message for the container "app" should include the delay that backOff.delay returned',
        zh: "app 的错误信息里应当写明 backOff.delay 返回的等待时间",
      }).toContain("back-off 40s");
    },
  );
}
