import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { inSandbox, manifest, runtimeStatus, sidecar } from "./forms";
import { OnePod } from "./one-pod";
import { ScriptedNode } from "./scripted-node";
import type { Builder } from "./student";

/** Runs the pod, ends it, and says when each container and at last the sandbox ended: `4 s: app`. */
export async function endsOf(one: OnePod, pod: Pod): Promise<string[]> {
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
      en: "A container that ignores SIGTERM is killed after the grace period",
      zh: "忽略 SIGTERM 的容器在宽限期结束后被强制杀掉",
    },
    async (t) => {
      const stubborn = { name: "app", image: "stubborn:1" };
      const by = async (spec: object, metadata: object = {}) =>
        endsOf(new OnePod(t), manifest([stubborn], spec, metadata));
      t.expect(
        {
          "no grace period set": await by({}),
          "terminationGracePeriodSeconds: 5": await by(grace(5)),
          "and kubectl delete --grace-period=3": await by(grace(5), {
            deletionGracePeriodSeconds: 3,
          }),
        },
        {
          en: 'The container "app" ignores SIGTERM, so it should be killed when the grace period ends. Times are measured from the call to killPod',
          zh: "容器 app 忽略 SIGTERM，应在宽限期结束时被杀掉。时间从调用 killPod 算起",
        },
      ).toEqual({
        "no grace period set": ["30 s: app"],
        "terminationGracePeriodSeconds: 5": ["5 s: app"],
        "and kubectl delete --grace-period=3": ["3 s: app"],
      });
    },
  );

  lab.test(
    "ending.order",
    {
      en: "Sidecars stop after the regular containers, in reverse start order",
      zh: "sidecar 在普通容器之后停止，顺序与启动时相反",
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
        en: 'The sidecar "log" started before the sidecar "proxy", and every container takes 4 s to exit. The containers "app" and "web" should stop together, then "proxy", then "log"',
        zh: "sidecar log 先于 sidecar proxy 启动，每个容器退出都需要 4 秒。应先同时停止 app 和 web，再停止 proxy，最后停止 log",
      }).toEqual(["4 s: app", "4 s: web", "8 s: proxy", "12 s: log"]);
    },
  );

  lab.test(
    "ending.shared",
    {
      en: "All containers share one grace period, but each gets at least 2 s",
      zh: "所有容器共用一个宽限期，但每个容器至少有 2 秒",
    },
    async (t) => {
      const pod = manifest([{ name: "app", image: "stubborn:1" }], {
        initContainers: [sidecar("proxy", { image: "stubborn:1" })],
        ...grace(6),
      });
      t.expect(await endsOf(new OnePod(t), pod), {
        en: 'The container "app" and the sidecar "proxy" ignore SIGTERM, and the grace period is 6 s. "app" should use all of it, and "proxy" should then get the minimum of 2 s',
        zh: "容器 app 和 sidecar proxy 都忽略 SIGTERM，宽限期为 6 秒。app 会用完整个宽限期，proxy 随后应得到最短的 2 秒",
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
          "exits on SIGTERM, grace period 30 s": await by("web:1", 30),
          "ignores SIGTERM, grace period 10 s": await by("stubborn:1", 10),
        },
        {
          en: "The preStop hook sleeps for 3 s. The container should get SIGTERM after the hook, and the hook should not extend the grace period",
          zh: "preStop 钩子休眠 3 秒。容器应在钩子结束后收到 SIGTERM，且钩子不应延长宽限期",
        },
      ).toEqual({
        "exits on SIGTERM, grace period 30 s": ["3 s: app"],
        "ignores SIGTERM, grace period 10 s": ["10 s: app"],
      });
    },
  );

  lab.test(
    "ending.probe",
    {
      en: "A failed probe can set a shorter grace period than the pod's",
      zh: "探测失败时，可以使用探针自己更短的宽限期",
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
        en: "The container \"app\" fails its liveness probe and ignores SIGTERM. The pod's grace period is 30 s and the probe's is 4 s, so the restart should take 4 s",
        zh: "容器 app 的存活探针失败，且它忽略 SIGTERM。Pod 的宽限期为 30 秒，探针的为 4 秒，所以重启应耗时 4 秒",
      }).toEqual(4);
    },
  );

  lab.test(
    "ending.precedence",
    {
      en: "gracePeriodOf takes the first value that is set, even if it is 0",
      zh: "gracePeriodOf 取第一个已设置的值，即使它是 0",
    },
    (t) => {
      const app = { name: "app", livenessProbe: grace(4), startupProbe: grace(0) };
      const pod = manifest([app], grace(9));
      const plain = { name: "app", livenessProbe: {} };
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
        t.expect(t.student.termination.gracePeriodOf(frozen(ofPod), frozen(container), reason), {
          en: `gracePeriodOf returned the wrong number of ms for the reason ${reason}. These grace periods were set, in seconds: ${given}`,
          zh: `各处设置的宽限期（秒）为 ${given}，reason 为 ${reason}。gracePeriodOf 返回的毫秒数不正确`,
        }).toBe(seconds * 1_000);
      }
    },
  );

  lab.test(
    "ending.everything",
    {
      en: "killPod stops every container that may be running, in order, and fails if a call fails",
      zh: "killPod 按顺序停止所有可能在运行的容器，任一调用失败都会报错",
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
            t.student.termination.killPod(pod, status, node.services(pod, status)),
          );
          t.expect(ended, {
            en: "killPod should await all its runtime calls, and reject if any of them fails",
            zh: "killPod 应等待所有运行时调用完成，任一调用失败都应抛出错误",
          }).toBe(calls.failed ? "fails" : "succeeds");
          if (calls.failed) return;

          const stops = node.begun.filter((call) => call.includes("stopContainer"));
          // The task does not say when plain init containers and ephemeral containers are stopped.
          t.expect(stops.map((call) => call.replace(/.*: (?=.*(fetch|debug))/, "")).sort(), {
            en: 'killPod should stop every container that is running or unknown, with the sidecars last and in reverse order. The sidecars are "log" (running), "mesh" (unknown) and "proxy" (exited). Of the other containers, "fetch" and "debug" are running and "job" has exited. Two containers are named "app": one is running and one is unknown. Each stop takes 1 s',
            zh: "killPod 应停止所有运行中或状态未知的容器，sidecar 放在最后并按逆序停止。sidecar 依次是 log（运行中）、mesh（未知）和 proxy（已退出）。其他容器中，fetch 和 debug 在运行，job 已退出；另有两个容器都叫 app，一个在运行，一个状态未知。每次停止耗时 1 秒",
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
              en: "The pod has two ready sandboxes. The last two runtime calls should stop them",
              zh: "Pod 有两个就绪的沙箱，最后两次调用应当停止它们",
            },
          ).toEqual(["stopPodSandbox sandbox-0", "stopPodSandbox sandbox-1"]);
          t.expect(
            pod.spec?.initContainers?.map(({ name }) => name),
            {
              en: "killPod must not reorder the init containers in the pod's spec. Copy the list before you reverse it",
              zh: "killPod 不能改变 Pod spec 中 Init 容器的顺序，请先复制再反转",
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
      en: "Neither the preStop hook nor the wait for other containers runs past the deadline",
      zh: "preStop 钩子和等待其他容器都不会超过截止时间",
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
        const container = frozen({ name: "app", ...(hook > 0 && hooked(hook)) });
        await node.run(() =>
          t.student.termination.stopContainer(
            "id-app",
            container,
            deadline * 1_000,
            node.services(manifest([container]), runtimeStatus(inSandbox({ app: "running" }))),
            node.sim.clock.sleep(turn * 1_000),
          ),
        );
        t.expect(
          { calls: node.begun, timeout: node.timeouts.app },
          {
            en: `The preStop hook takes ${hook} s, turn resolves at ${turn} s, and the deadline is at ${deadline} s. The hook must not wait for turn. stopContainer called the runtime at the wrong time or with the wrong timeout`,
            zh: `preStop 钩子耗时 ${hook} 秒，turn 在第 ${turn} 秒 resolve，截止时间为第 ${deadline} 秒。钩子不应等待 turn。stopContainer 调用运行时的时间或传入的 timeout 不正确`,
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
      await node.run(() =>
        t.student.termination.killPod(pod, status, node.services(pod, status), 8_000),
      );
      t.expect(node.timeouts.app, {
        en: 'killPod was called with a grace period of 8000 ms, which overrides the pod\'s 30 s. The runtime should get that value as the timeout for the container "app"',
        zh: "调用 killPod 时传入了 8000 ms 的宽限期，它会覆盖 Pod 的 30 秒。停止容器 app 时，应把这个值作为 timeout 传给运行时",
      }).toBe(8_000);
      // The hook may run while app stops, or afterward.
      const { proxy } = node.timeouts;
      t.expect(proxy === 4_000 ? 5_000 : proxy, {
        en: 'The grace period is 8000 ms, the container "app" takes 1 s to stop, and the preStop hook of the sidecar "proxy" takes 3 s. The timeout for "proxy" should be the time that remains: 5000 ms if the hook runs while "app" stops, or 4000 ms if it runs afterward',
        zh: "宽限期为 8000 ms，停止 app 耗时 1 秒，sidecar proxy 的 preStop 钩子耗时 3 秒。proxy 的 timeout 应为剩余的时间：钩子与 app 的停止同时进行时为 5000 ms，在其后执行时为 4000 ms",
      }).toBe(5_000);
    },
  );
}
