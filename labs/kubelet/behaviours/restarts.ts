import { checkReturnType, booleanType } from "@/labs/world/testing/return-type";
import type { Container } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { frozen } from "@/labs/world/testing/given";
import { manifest, runtimeStatus } from "./forms";
import type { Builder } from "./student";

const policies = ["Always", "OnFailure", "Never"] as const;

export function restartTests(lab: Builder): void {
  lab.test(
    "restarts.policy",
    {
      en: "The restart policy decides whether an exited container is restarted",
      zh: "容器结束之后，由重启策略决定是否重启",
    },
    (t) => {
      const { restartsAfter } = t.student.restarts;
      const app: Container = frozen({ name: "app" });
      const restarted = policies.flatMap((restartPolicy) =>
        [0, 1]
          .filter((code) =>
            checkReturnType(
              t,
              "restartsAfter",
              booleanType,
              restartsAfter(code, app, manifest([app], { restartPolicy })),
            ),
          )
          .map((code) => `${restartPolicy}: exit code ${code}`),
      );
      t.expect(restarted, {
        en: "restartsAfter was called with each restart policy and the exit codes 0 and 1. It should return true for exactly these combinations",
        zh: "三种重启策略分别搭配退出码 0 和 1 调用 restartsAfter，应当只有以下组合返回 true",
      }).toEqual(["Always: exit code 0", "Always: exit code 1", "OnFailure: exit code 1"]);
    },
  );

  lab.test(
    "restarts.own",
    {
      en: "A container's own policy overrides the pod's, and its restart rules override both",
      zh: "容器自己的策略优先于 Pod 的策略，容器的规则又优先于两者",
    },
    (t) => {
      const { restartsAfter } = t.student.restarts;
      const once: Container = frozen({ name: "once", restartPolicy: "Never" });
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
          en: "The pod's restartPolicy is Always, but the container's is Never. restartsAfter should return true only if a restart rule matches the exit code",
          zh: "Pod 的 restartPolicy 为 Always，容器自己的为 Never。只有退出码匹配重启规则时，restartsAfter 才应返回 true",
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
      en: "A container that never ran or is in an unknown state is started under any policy",
      zh: "从未运行过或状态未知的容器，在任何策略下都要启动",
    },
    (t) => {
      const pod = manifest(["app"], { restartPolicy: "Never" });
      const started = (state: string, deleted = false) =>
        t.student.restarts.shouldContainerBeRestarted(
          frozen({ name: "app" }),
          frozen(
            deleted ? { ...pod, metadata: { deletionTimestamp: "2026-01-01T00:00:00Z" } } : pod,
          ),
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
          en: "The restartPolicy is Never. shouldContainerBeRestarted should return true only if the container never ran or its state is unknown, and the pod is not being deleted",
          zh: "restartPolicy 为 Never。只有容器从未运行过或状态未知，且 Pod 不在删除中，shouldContainerBeRestarted 才应返回 true",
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
      en: "A container that keeps exiting waits 10 s, 20 s, 40 s and so on after each exit",
      zh: "反复退出的容器，每次退出后依次等待 10 秒、20 秒、40 秒，以此类推",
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
        en: "A container exits 0.5 s after each start, and delay() is called once a second. The first restart should be immediate, and the delay should then double with each restart",
        zh: "容器每次启动 0.5 秒后退出，测试每秒调用一次 delay()。第一次重启应立即进行，之后每重启一次，等待时间翻倍",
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
      en: "The back-off resets after a container has run for 10 minutes",
      zh: "容器运行超过 10 分钟后，退避重置",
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
          en: 'The container crashes twice in quick succession (shown as "early"). It then runs for just over 10 minutes and crashes twice more ("late"). The long run should reset the back-off. Delays in seconds',
          zh: "容器先连续崩溃两次（early），随后运行 10 分零 1 秒，又连续崩溃两次（late）。长时间运行后退避应重置。各次等待的秒数",
        },
      ).toEqual({ early: [10, 20], late: [0, 10] });
    },
  );

  lab.test(
    "restarts.fallback",
    {
      en: "If no restart rule matches, the container's policy applies",
      zh: "没有匹配的重启规则时，按容器的策略处理",
    },
    (t) => {
      const app: Container = {
        name: "app",
        restartPolicy: "OnFailure",
        restartPolicyRules: [{ action: "Restart", exitCodes: { operator: "In", values: [42] } }],
      };
      const pod = manifest([app], { restartPolicy: "Never" });
      for (const code of [0, 2, 137, -1]) {
        t.expect(t.student.restarts.restartsAfter(code, app, pod), {
          en: `The container has the policy OnFailure and a rule for exit code 42, and the pod's policy is Never. For exit code ${code}, restartsAfter should follow OnFailure`,
          zh: `容器的策略为 OnFailure，另有一条针对退出码 42 的规则，Pod 的策略为 Never。退出码为 ${code} 时，restartsAfter 应按 OnFailure 处理`,
        }).toBe(code !== 0);
      }
    },
  );

  lab.test(
    "restarts.newest",
    {
      en: "Only the newest container with a given name counts, and nothing starts in a pod that is being deleted",
      zh: "只看同名容器中最新的一个；正在删除的 Pod 不启动任何容器",
    },
    (t) => {
      const app: Container = frozen({ name: "app", restartPolicy: "OnFailure" });
      const pod = manifest([app], { restartPolicy: "Always" });
      const deleted = frozen({ ...pod, metadata: { deletionTimestamp: "2026-01-01T00:00:00Z" } });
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
          en: `shouldContainerBeRestarted should look only at the newest container. The container's policy is OnFailure, and its history, newest first, is: ${history.replace("before", "in an earlier sandbox")}`,
          zh: `shouldContainerBeRestarted 应只看最新的容器。容器的策略为 OnFailure，同名容器从新到旧依次是 ${history.replace("before", "（在以前的沙箱里）")}`,
        }).toBe(expected);
        t.expect(t.student.restarts.shouldContainerBeRestarted(app, deleted, status), {
          en: `The pod has a deletionTimestamp, so shouldContainerBeRestarted should return false. The container's history is: ${history}`,
          zh: `Pod 带有 deletionTimestamp，shouldContainerBeRestarted 应返回 false。容器状态为 ${history}`,
        }).toBe(false);
      }
    },
  );

  lab.test(
    "restarts.cap",
    {
      en: "The delay is capped at 5 minutes, and is tracked separately for each key",
      zh: "等待时间最长 5 分钟，每个 key 单独计算",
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
        en: "A container exits right after each start, the first time at 0 ms. The delay should double until it reaches 300 s. Delays in seconds",
        zh: "容器每次一启动就退出，第一次发生在 0 ms。等待时间应逐次翻倍，直到 300 秒。各次等待的秒数",
      }).toEqual([0, 10, 20, 40, 80, 160, 300, 300]);
      t.expect(backOff.delay("web/log", clock.now()), {
        en: 'The key "web/app" is in back-off, but "web/log" is a different key. The first restart for "web/log" should have no delay',
        zh: "web/app 处于退避期，但 web/log 使用另一个 key，它的第一次重启不应等待",
      }).toBe(0);
    },
  );
}
