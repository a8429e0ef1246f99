import { frozen } from "@/labs/world/testing/given";
import { FakeBank } from "../play/bank";
import { JobRun } from "../play/job-run";
import { newJob } from "../play/store";
import type { Bank, Environment } from "../solution/payroll";
import { isRejected, unavailable } from "./scene";
import type { Builder, Context } from "./student";

const wages = () => [
  { account: "ada", amount: 300 },
  { account: "bo", amount: 200 },
  { account: "cy", amount: 200 },
];
const paidOnce = { ada: 300, bo: 200, cy: 200 };

/** Runs the student's program in a pod of its own, which shares no memory with other pods. */
function pay(
  t: Context,
  bank: Bank,
  env: Partial<Environment> = {},
  list = wages(),
): Promise<void> {
  const defaults = { podName: "p1", jobName: "payroll", month: "2026-03" };
  return t.afresh().payroll.payWages(frozen({ ...defaults, ...env }), frozen(list), bank);
}

export function workTests(lab: Builder): void {
  lab.test("work.pays", { en: "Everybody is paid", zh: "每个人都领到工资" }, async (t) => {
    const bank = new FakeBank();
    await pay(t, bank);
    t.expect(bank.received(), {
      en: "One pod ran payWages. The amounts that the accounts received are wrong",
      zh: "一个 Pod 运行了 payWages。各账户收到的金额不对",
    }).toEqual(paidOnce);
  });

  lab.test(
    "work.retried",
    {
      en: "A pod fails halfway, and its replacement pays only the rest",
      zh: "Pod 中途失败，替补 Pod 只发剩下的",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const bank = new FakeBank();
          const hasFailed = await isRejected(pay(t, calls.wrap("bank", bank, unavailable)));
          if (hasFailed) {
            t.expect(await isRejected(pay(t, bank, { podName: "p2" })), {
              en: "The first pod failed. The bank works again, so the second pod should succeed. Whether it failed",
              zh: "第一个 Pod 失败了。银行已经恢复，第二个 Pod 应该成功。它是否失败",
            }).toBe(false);
          }
          t.expect(bank.received(), {
            en: `The first pod ${hasFailed ? "failed, and a second one ran" : "succeeded, so the Job is complete"}. Everybody should have been paid once`,
            zh: `第一个 Pod ${hasFailed ? "失败，随后运行了第二个" : "成功，Job 就此完成"}。每个人都应该恰好领到一次工资`,
          }).toEqual(paidOnce);
        },
        { lostResponses: /transfer/ },
      ),
  );

  lab.test(
    "work.lost-node",
    {
      en: "Two pods do the work at once, and the Job counts one success",
      zh: "两个 Pod 同时干活，Job 只计一次成功",
    },
    async (t) => {
      const sim = t.sim();
      // The bank answers nobody until both pods have started.
      const bank = new FakeBank(() => sim.clock.sleep(Math.max(100, 20_000 - sim.now)));
      const run = new JobRun(sim, {
        job: newJob({ completions: 1 }),
        syncer: () => new t.student.job_sync.JobSyncer(),
        program: async (_n, podName) => !(await isRejected(pay(t, bank, { podName }))),
      });
      sim.at(2000, () => run.evictFromLostNode("p1"));
      await sim.run({ until: 60_000, maxEvents: 1000 });
      t.expect(
        {
          succeeded: run.store.books().succeeded,
          podsAtOnce: run.mostAtOnce,
          received: bank.received(),
        },
        {
          en: "The node of p1 was cut off from the API server, but not from the bank. The pod was evicted and kept running beside its replacement p2. Everybody should have been paid once",
          zh: "p1 所在的节点与 API Server 失联，但仍能访问银行。这个 Pod 被驱逐后还在运行，和替补的 p2 同时干活。每个人都应该恰好领到一次工资",
        },
      ).toEqual({ succeeded: 1, podsAtOnce: 2, received: paidOnce });
    },
  );

  lab.test(
    "work.identity",
    {
      en: "A wage is paid once a month, whichever Job pays it",
      zh: "不论由哪个 Job 发放，工资每月只发一次",
    },
    async (t) => {
      const bank = new FakeBank();
      await pay(t, bank, {}, wages().slice(1));
      await pay(t, bank, { podName: "p2", jobName: "payroll-again" });
      t.expect(bank.received(), {
        en: "Ada was missing from the list, so somebody ran March again, with the whole list and in a new Job. Everybody should have been paid once",
        zh: "名单里漏了 ada，于是有人用完整的名单新建 Job，把三月重跑了一遍。每个人都应该恰好领到一次工资",
      }).toEqual(paidOnce);
      await pay(t, bank, { podName: "p3", month: "2026-04" });
      t.expect(bank.received(), {
        en: "Then a Job paid April. Everybody should now have two wages",
        zh: "随后又有一个 Job 发放四月的工资。现在每个人应该有两份工资",
      }).toEqual({ ada: 600, bo: 400, cy: 400 });
      await pay(t, bank, { podName: "p4", month: "2026-04" }, [{ account: "ada", amount: 350 }]);
      t.expect(bank.received().ada, {
        en: "April ran again, with a different amount for Ada. She has had her wage for April, so her total should not change",
        zh: "四月又跑了一遍，这次 ada 的金额不同。她已经领过四月的工资，总额不应该变化",
      }).toBe(600);
    },
  );
}
