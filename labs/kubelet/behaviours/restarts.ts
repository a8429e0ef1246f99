import type { Container } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { manifest, runtimeStatus } from "./forms";
import type { Builder } from "./student";

const policies = ["Always", "OnFailure", "Never"] as const;

export function restartTests(lab: Builder): void {
  lab.test(
    "restarts.policy",
    {
      en: "The restart policy decides whether a container that has exited is started again",
      zh: "容器结束之后，由重启策略决定是否重启",
    },
    (t) => {
      const { restartsAfter } = t.student.restarts;
      const app: Container = { name: "app" };
      const restarted = policies.flatMap((restartPolicy) =>
        [0, 1]
          .filter((code) => restartsAfter(code, app, manifest([app], { restartPolicy })))
          .map((code) => `${restartPolicy}: exit code ${code}`),
      );
      t.expect(restarted, {
        en: "When restartsAfter says yes, for each policy of the pod and the exit codes 0 and 1",
        zh: "Pod 的三种策略与退出码 0、1 的组合中，restartsAfter 回答“重启”的",
      }).toEqual(["Always: exit code 0", "Always: exit code 1", "OnFailure: exit code 1"]);
    },
  );

  lab.test(
    "restarts.own",
    {
      en: "A container's own policy comes before the pod's, and its rules before both",
      zh: "容器自己的策略优先于 Pod 的策略，容器的规则又优先于两者",
    },
    (t) => {
      const { restartsAfter } = t.student.restarts;
      const once: Container = { name: "once", restartPolicy: "Never" };
      const picky: Container = {
        ...once,
        restartPolicyRules: [{ action: "Restart", exitCodes: { operator: "In", values: [42] } }],
      };
      const pod = manifest([once, picky], { restartPolicy: "Always" });
      t.expect(
        {
          "Never, exit code 1": restartsAfter(1, once, pod),
          "Never, but a rule for 42, exit code 42": restartsAfter(42, picky, pod),
          "Never, but a rule for 42, exit code 1": restartsAfter(1, picky, pod),
        },
        {
          en: "restartsAfter for containers with a policy of their own, in a pod with restartPolicy: Always",
          zh: "Pod 的 restartPolicy 为 Always，容器另有自己的策略时，restartsAfter 的结果",
        },
      ).toEqual({
        "Never, exit code 1": false,
        "Never, but a rule for 42, exit code 42": true,
        "Never, but a rule for 42, exit code 1": false,
      });
    },
  );

  lab.test(
    "restarts.states",
    {
      en: "A container that never ran or got stuck is started whatever the policy; a running one is left alone",
      zh: "从未运行或卡住的容器，无论什么策略都要启动；运行中的不动",
    },
    (t) => {
      const pod = manifest(["app"], { restartPolicy: "Never" });
      const started = (state: string, deleted = false) =>
        t.student.restarts.shouldContainerBeRestarted(
          { name: "app" },
          deleted ? { ...pod, metadata: { deletionTimestamp: "2026-01-01T00:00:00Z" } } : pod,
          runtimeStatus({ containers: state === "" ? {} : { app: state } }),
        );
      t.expect(
        {
          "never started": started(""),
          created: started("created"),
          unknown: started("unknown"),
          running: started("running"),
          "exited 1": started("exited 1"),
          "never started, but the pod is being deleted": started("", true),
        },
        {
          en: "shouldContainerBeRestarted in a pod with restartPolicy: Never, by the state of the newest container of that name",
          zh: "restartPolicy 为 Never 的 Pod 里，按同名容器中最新一个的状态，shouldContainerBeRestarted 的结果",
        },
      ).toEqual({
        "never started": true,
        created: true,
        unknown: true,
        running: false,
        "exited 1": false,
        "never started, but the pod is being deleted": false,
      });
    },
  );

  lab.test(
    "restarts.backoff",
    {
      en: "A container that keeps exiting waits 10 s, 20 s, 40 s … counted from when it exited",
      zh: "反复退出的容器依次等待 10 秒、20 秒、40 秒……从退出时算起",
    },
    async (t) => {
      const sim = t.sim();
      const backOff = new t.student.restarts.CrashLoopBackOff(sim.clock);
      const delays: string[] = [];
      // It is looked at once a second, and ends half a second after each start.
      let endedAt: number | undefined;
      let last = -1;
      for (let second = 0; second < 80; second++) {
        const delay = backOff.delay("web/app", endedAt);
        if (delay !== last)
          delays.push(delay === 0 ? `${second} s: start` : `${second} s: wait ${delay / 1_000} s`);
        last = delay;
        await sim.advance(delay === 0 ? 500 : 1_000);
        if (delay === 0) {
          endedAt = sim.now;
          await sim.advance(500);
          last = -1;
        }
      }
      t.expect(delays, {
        en: "A container exits 0.5 s after each start. What delay() says, asked once a second",
        zh: "容器每次启动 0.5 秒后退出。每秒问一次，delay() 的结果",
      }).toEqual([
        "0 s: start",
        "1 s: start",
        "2 s: wait 10 s",
        "12 s: start",
        "13 s: wait 20 s",
        "33 s: start",
        "34 s: wait 40 s",
        "74 s: start",
        "75 s: wait 80 s",
      ]);
    },
  );

  lab.test(
    "restarts.calm",
    {
      en: "After 10 minutes of running the delay starts over",
      zh: "连续运行超过 10 分钟之后，等待时间重新从头算",
    },
    async (t) => {
      const sim = t.sim();
      const backOff = new t.student.restarts.CrashLoopBackOff(sim.clock);
      const ends = async (after: number) => {
        await sim.advance(after);
        const endedAt = sim.now;
        const first = backOff.delay("web/app", endedAt);
        for (let left = first; left > 0; left = backOff.delay("web/app", endedAt))
          await sim.advance(1_000);
        return first / 1_000;
      };
      await ends(0);
      const early = [await ends(1_000), await ends(1_000)];
      const late = [await ends(601_000), await ends(1_000)];
      t.expect(
        { early, late },
        {
          en: "Delays in seconds after two quick crashes (early), then after 10 minutes and one second of running, and one more quick crash (late)",
          zh: "两次很快退出后的等待秒数（early）；随后运行了 10 分零 1 秒才退出，再很快退出一次（late）",
        },
      ).toEqual({ early: [10, 20], late: [0, 10] });
    },
  );

  lab.test(
    "restarts.fallback",
    {
      en: "Without a matching rule, the container's policy decides for any exit code",
      zh: "没有匹配的规则时，任何退出码都由容器的策略决定",
    },
    (t) => {
      const app: Container = {
        name: "app",
        restartPolicy: "OnFailure",
        restartPolicyRules: [{ action: "Restart", exitCodes: { operator: "In", values: [42] } }],
      };
      const pod = manifest([app], { restartPolicy: "Never" });
      for (const code of [0, 2, 137, -1])
        t.expect(t.student.restarts.restartsAfter(code, app, pod), {
          en: `restartsAfter(${code}) for a container with the policy OnFailure and a rule for 42, in a pod with the policy Never`,
          zh: `容器的策略为 OnFailure，另有一条针对 42 的规则，Pod 的策略为 Never。restartsAfter(${code}) 的结果`,
        }).toBe(code !== 0);
    },
  );

  lab.test(
    "restarts.newest",
    {
      en: "Only the newest container of that name counts, and a deleted pod starts nothing",
      zh: "只看同名容器中最新的一个；正在删除的 Pod 什么都不启动",
    },
    (t) => {
      const app: Container = { name: "app", restartPolicy: "OnFailure" };
      const pod = manifest([app], { restartPolicy: "Always" });
      const deleted = { ...pod, metadata: { deletionTimestamp: "2026-01-01T00:00:00Z" } };
      for (const [history, expected] of [
        ["exited 0, exited 1", false],
        ["exited 1, exited 0", true],
        ["running, exited 1", false],
        ["exited 0 before", false],
        ["created, exited 0", true],
        ["unknown", true],
      ] as const) {
        const status = runtimeStatus({
          sandboxes: ["ready 1"],
          containers: { "app-proxy": "exited 1", app: history },
        });
        t.expect(t.student.restarts.shouldContainerBeRestarted(app, pod, status), {
          en: `shouldContainerBeRestarted for a container whose own policy is OnFailure. Its containers, newest first: ${history.replace("before", "in an earlier sandbox")}`,
          zh: `容器自己的策略为 OnFailure，同名容器从新到旧依次是：${history.replace("before", "（在以前的沙箱里）")}。shouldContainerBeRestarted 的结果`,
        }).toBe(expected);
        t.expect(t.student.restarts.shouldContainerBeRestarted(app, deleted, status), {
          en: `shouldContainerBeRestarted in a pod that has a deletionTimestamp, for a container that is: ${history}`,
          zh: `Pod 带有 deletionTimestamp，容器状态为 ${history} 时，shouldContainerBeRestarted 的结果`,
        }).toBe(false);
      }
    },
  );

  lab.test(
    "restarts.cap",
    {
      en: "The delay grows up to 5 minutes, separately for each key",
      zh: "等待时间最长 5 分钟，每个 key 各算各的",
    },
    (t) => {
      const clock = new ManualClock();
      const backOff = new t.student.restarts.CrashLoopBackOff(clock);
      const delays: number[] = [];
      for (let crash = 0; crash < 8; crash++) {
        const finishedAt = clock.now();
        const delay = backOff.delay("web/app", finishedAt);
        delays.push(delay / 1_000);
        clock.advanceTo(finishedAt + delay);
        if (delay > 0) backOff.delay("web/app", finishedAt);
      }
      t.expect(delays, {
        en: "The delays in seconds for a container that exits right after each start, the first time at 0 ms",
        zh: "容器每次一启动就退出，第一次在 0 ms。各次等待的秒数",
      }).toEqual([0, 10, 20, 40, 80, 160, 300, 300]);
      t.expect(backOff.delay("web/log", clock.now()), {
        en: "The delay before the first restart of another container, while web/app is in back-off",
        zh: "web/app 处于退避期间，另一个容器第一次重启前的等待时间",
      }).toBe(0);
    },
  );
}
