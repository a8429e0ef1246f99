import type { Pod } from "@reconcile/api";
import { inSandbox, manifest, runtimeStatus, sidecar } from "./forms";
import { OnePod } from "./one-pod";
import { ScriptedNode } from "./scripted-node";
import type { Builder } from "./student";

/** Runs the pod, ends it, and says when each container and at last the sandbox ended: `4 s: app`. */
async function endsOf(one: OnePod, pod: Pod): Promise<string[]> {
  // One sidecar a pass, then the containers.
  for (const _ of [pod, ...(pod.spec?.initContainers ?? [])]) await one.pass(pod);
  const from = one.sim.now;
  await one.kill(pod);
  const { containers } = await one.look(pod);
  const seconds = (at: number) => Math.round((at - from) / 100) / 10;
  const ends = containers
    .map(({ name, finishedAt }) => ({ name, at: finishedAt }))
    .sort((a, b) => a.at - b.at || (a.name < b.name ? -1 : 1))
    .map(({ name, at }) => `${seconds(at)} s: ${name}`);
  return one.calls.at(-1)?.startsWith("stopPodSandbox")
    ? ends
    : [...ends, "the sandbox was not last"];
}

const grace = (terminationGracePeriodSeconds: number) => ({ terminationGracePeriodSeconds });

export function endingTests(lab: Builder): void {
  lab.test(
    "ending.grace",
    {
      en: "A container that does not exit by itself is killed after the grace period",
      zh: "自己不结束的容器，宽限期一到就杀掉",
    },
    async (t) => {
      const stubborn = { name: "app", image: "stubborn:1" };
      const by = async (spec: object, metadata: object = {}) =>
        endsOf(new OnePod(t), manifest([stubborn], spec, metadata));
      t.expect(
        {
          "nothing said": await by({}),
          "terminationGracePeriodSeconds: 5": await by(grace(5)),
          "and kubectl delete --grace-period=3": await by(grace(5), {
            deletionGracePeriodSeconds: 3,
          }),
        },
        {
          en: "The container app ignores SIGTERM. When it stops, counted from killPod",
          zh: "app 不理会 SIGTERM。从调用 killPod 算起，它何时结束",
        },
      ).toEqual({
        "nothing said": ["30 s: app"],
        "terminationGracePeriodSeconds: 5": ["5 s: app"],
        "and kubectl delete --grace-period=3": ["3 s: app"],
      });
    },
  );

  lab.test(
    "ending.order",
    {
      en: "Sidecars stop after the others, the one that started last first",
      zh: "sidecar 最后结束，其中后启动的先结束",
    },
    async (t) => {
      const slow = { image: "slow:1" };
      const pod = manifest(
        [
          { name: "app", ...slow },
          { name: "web", ...slow },
        ],
        {
          initContainers: [sidecar("log", slow), sidecar("proxy", slow)],
          ...grace(30),
        },
      );
      t.expect(await endsOf(new OnePod(t), pod), {
        en: "The sidecars log and proxy, started in this order, and the containers app and web. Each takes 4 s to exit. When each stops",
        zh: "sidecar log 和 proxy（按此顺序启动），普通容器 app 和 web，每个都要 4 秒才能结束。各自的结束时间",
      }).toEqual(["4 s: app", "4 s: web", "8 s: proxy", "12 s: log"]);
    },
  );

  lab.test(
    "ending.shared",
    {
      en: "All containers share one grace period; one that comes late still gets 2 s",
      zh: "所有容器共用一个宽限期；轮到得晚的，至少还有 2 秒",
    },
    async (t) => {
      const pod = manifest([{ name: "app", image: "stubborn:1" }], {
        initContainers: [sidecar("proxy", { image: "stubborn:1" })],
        ...grace(6),
      });
      t.expect(await endsOf(new OnePod(t), pod), {
        en: "The container app and the sidecar proxy ignore SIGTERM, and the pod has a grace period of 6 s. When each stops",
        zh: "普通容器 app 和 sidecar proxy 都不理会 SIGTERM，宽限期为 6 秒。各自的结束时间",
      }).toEqual(["6 s: app", "8 s: proxy"]);
    },
  );

  lab.test(
    "ending.hook",
    {
      en: "A preStop hook runs before SIGTERM, and counts against the grace period",
      zh: "preStop 钩子先于 SIGTERM 执行，并计入宽限期",
    },
    async (t) => {
      const lifecycle = { preStop: { sleep: { seconds: 3 } } };
      const by = (image: string, seconds: number) =>
        endsOf(new OnePod(t), manifest([{ name: "app", image, lifecycle }], grace(seconds)));
      t.expect(
        {
          "ends at once, grace period 30 s": await by("web:1", 30),
          "takes no notice, grace period 10 s": await by("stubborn:1", 10),
        },
        {
          en: "preStop sleeps for 3 s. When app stops, by what it does on SIGTERM",
          zh: "preStop 休眠 3 秒。按 app 对 SIGTERM 的反应，它何时结束",
        },
      ).toEqual({
        "ends at once, grace period 30 s": ["3 s: app"],
        "takes no notice, grace period 10 s": ["10 s: app"],
      });
    },
  );

  lab.test(
    "ending.probe",
    {
      en: "A container that hangs can have a shorter grace period than the pod",
      zh: "卡死的容器，宽限期可以比 Pod 的短",
    },
    async (t) => {
      const one = new OnePod(t);
      const livenessProbe = { terminationGracePeriodSeconds: 4 };
      const pod = manifest([{ name: "app", image: "stubborn:1", livenessProbe }], grace(30));
      await one.pass(pod);
      await one.probed(pod, "app", "liveness", "failure");
      const from = one.sim.now;
      await one.pass(pod);
      t.expect((one.sim.now - from) / 1_000, {
        en: "The container app fails its liveness probe and ignores SIGTERM. The pod's grace period is 30 s, the probe's 4 s. How many seconds the restart takes",
        zh: "app 存活探针失败，并且不理会 SIGTERM。Pod 的宽限期为 30 秒，探针自己的为 4 秒。重启用了几秒",
      }).toEqual(4);
    },
  );

  lab.test(
    "ending.precedence",
    {
      en: "gracePeriodOf takes the first value that is set, even if it is 0",
      zh: "gracePeriodOf 取第一个设置了的值，0 也算",
    },
    (t) => {
      const app = { name: "app", livenessProbe: grace(4), startupProbe: grace(0) };
      const [pod, plain] = [manifest([app], grace(9)), { name: "app", livenessProbe: {} }];
      const deleted = (seconds: number) =>
        manifest([app], grace(9), { deletionGracePeriodSeconds: seconds });
      for (const [ofPod, container, reason, seconds] of [
        [pod, app, "startup", 0],
        [pod, app, "changed", 9],
        [pod, app, "unknown", 9],
        [pod, app, undefined, 9],
        [pod, plain, "liveness", 9],
        [deleted(60), app, "liveness", 60],
        [deleted(0), app, "liveness", 0],
        [manifest([app], grace(0)), app, undefined, 0],
      ] as const) {
        const given = JSON.stringify({
          deletion: ofPod.metadata?.deletionGracePeriodSeconds,
          pod: ofPod.spec?.terminationGracePeriodSeconds,
          ...(container === app && { livenessProbe: 4, startupProbe: 0 }),
        });
        t.expect(t.student.termination.gracePeriodOf(ofPod, container, reason), {
          en: `gracePeriodOf with the reason ${reason}, when these grace periods are set, in seconds: ${given}`,
          zh: `各处设置的宽限期（秒）为 ${given}，reason 为 ${reason} 时，gracePeriodOf 的结果`,
        }).toBe(seconds * 1_000);
      }
    },
  );

  lab.test(
    "ending.everything",
    {
      en: "killPod stops everything that may be running, in order, and fails if a call fails",
      zh: "killPod 按顺序停止所有可能在运行的东西，有调用失败就报错",
    },
    async (t) => {
      await t.failEachCall(
        async (calls) => {
          const node = new ScriptedNode(t, calls);
          const initContainers = [
            { name: "fetch" },
            sidecar("log"),
            sidecar("mesh"),
            sidecar("proxy"),
          ];
          const pod = manifest(["app", "job"], { initContainers });
          const containers = {
            log: "running",
            mesh: "unknown",
            proxy: "exited 1",
            fetch: "running",
            app: "unknown, running",
            job: "exited 0",
            debug: "running",
          };
          const status = runtimeStatus({ sandboxes: ["ready 1", "ready 0"], containers });
          const ended = await node.run(() =>
            t.student.termination.killPod(pod, status, node.services),
          );
          t.expect(ended, {
            en: "killPod should wait for all its calls, and must not hide a failure",
            zh: "killPod 应当等待所有调用完成，并且不能隐瞒失败",
          }).toBe(calls.failed ? "fails" : "succeeds");
          if (calls.failed) return;
          const stops = node.begun.filter((call) => call.includes("stopContainer"));
          // The task does not say when plain init containers and ephemeral containers are stopped.
          t.expect(stops.map((call) => call.replace(/.*: (?=.*(fetch|debug))/, "")).sort(), {
            en: "The sidecars are log, mesh (unknown) and proxy (exited). The init container fetch, the ephemeral container debug and two containers named app may be running, and job has exited. When each stop began, if each takes 1 s",
            zh: "sidecar 依次是 log、mesh（状态未知）和 proxy（已退出）。init 容器 fetch、临时容器 debug 和两个名为 app 的容器都可能在运行，job 已退出。每次停止需要 1 秒，各自开始的时间",
          }).toEqual([
            "0 s: stopContainer app",
            "0 s: stopContainer app-1",
            "1 s: stopContainer mesh",
            "2 s: stopContainer log",
            "stopContainer debug",
            "stopContainer fetch",
          ]);
          t.expect(
            node.begun
              .slice(-2)
              .map((call) => call.split(": ")[1])
              .sort(),
            {
              en: "The pod has two ready sandboxes. The last two calls should stop them",
              zh: "Pod 有两个就绪的沙箱，最后两次调用应当停止它们",
            },
          ).toEqual(["stopPodSandbox sandbox-0", "stopPodSandbox sandbox-1"]);
          t.expect(
            pod.spec?.initContainers?.map(({ name }) => name),
            {
              en: "killPod must not reorder the init containers in the pod's spec. Reverse a copy",
              zh: "killPod 不能打乱 Pod spec 里 init 容器的顺序，反转之前请先复制",
            },
          ).toEqual(["fetch", "log", "mesh", "proxy"]);
        },
        { perName: 6 },
      );
    },
  );

  lab.test(
    "ending.deadline",
    {
      en: "Neither a hook nor the wait for a turn goes beyond the deadline",
      zh: "钩子和排队等待都不会超过截止时间",
    },
    async (t) => {
      const hooked = (seconds: number) => ({ lifecycle: { preStop: { sleep: { seconds } } } });
      for (const [hook, turn, deadline, at, timeout] of [
        [60, 0, 10, 10, 2],
        [0, 60, 10, 10, 2],
        [3, 5, 10, 5, 5],
        [5, 3, 10, 5, 5],
        [3, 60, 10, 10, 2],
        [0, 9, 10, 9, 2],
        [3, 60, 0, 0, 2],
      ] as const) {
        const node = new ScriptedNode(t);
        const container = { name: "app", ...(hook > 0 && hooked(hook)) };
        await node.run(() =>
          t.student.termination.stopContainer(
            "id-app",
            container,
            deadline * 1_000,
            node.services,
            node.sim.clock.sleep(turn * 1_000),
          ),
        );
        t.expect(
          { calls: node.begun, timeout: node.timeouts.app },
          {
            en: `stopContainer with a preStop hook of ${hook} s, a turn that comes at ${turn} s and a deadline at ${deadline} s. When the runtime was called, and with what timeout`,
            zh: `preStop 钩子 ${hook} 秒，第 ${turn} 秒轮到它，截止时间为第 ${deadline} 秒。stopContainer 何时调用运行时，超时是多少`,
          },
        ).toEqual({ calls: [`${at} s: stopContainer app`], timeout: timeout * 1_000 });
      }
    },
  );

  lab.test(
    "ending.own-period",
    {
      en: "killPod uses the grace period it is given, and runs a sidecar's hook",
      zh: "killPod 使用传入的宽限期，并执行 sidecar 的钩子",
    },
    async (t) => {
      const node = new ScriptedNode(t);
      await node.sim.advance(100_000);
      const lifecycle = { preStop: { sleep: { seconds: 3 } } };
      const pod = manifest(["app"], {
        initContainers: [sidecar("proxy", { lifecycle })],
        ...grace(30),
      });
      const status = runtimeStatus(inSandbox({ proxy: "running", app: "running" }));
      await node.run(() => t.student.termination.killPod(pod, status, node.services, 8_000));
      t.expect(node.timeouts.app, {
        en: "killPod is given 8000 ms instead of the pod's 30 s. The timeout that the runtime got for app",
        zh: "传给 killPod 的宽限期是 8000 ms，而不是 Pod 的 30 秒。运行时停止 app 时收到的 timeout",
      }).toBe(8_000);
      // The hook may run while app stops, or afterward.
      const { proxy } = node.timeouts;
      t.expect(proxy === 4_000 ? 5_000 : proxy, {
        en: "Of a grace period of 8000 ms, app takes 1 s to stop, and the preStop hook of the sidecar proxy takes 3 s. The timeout that the runtime got for proxy (4000 is accepted too)",
        zh: "宽限期为 8000 ms，app 停止需要 1 秒，sidecar proxy 的 preStop 钩子需要 3 秒。运行时停止 proxy 时收到的 timeout（4000 也可以）",
      }).toBe(5_000);
    },
  );
}
