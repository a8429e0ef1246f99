import { scene } from "@/lib/contract/scene";
import { Simulation } from "@/lib/sim";
import { FakeBank } from "../play/bank";
import { JobRun } from "../play/job-run";
import { newJob } from "../play/store";
import { JobSyncer } from "../solution/job_sync";
import { payWages } from "../solution/payroll";

export default scene({
  layout: ["job job", "n1 n2", "bank bank"],
  phone: ["job job", "n1 n2", "bank bank"],
  places: {
    job: { kind: "store", label: { en: "Job status", zh: "Job 状态" } },
    n1: { kind: "node", label: "n1" },
    n2: { kind: "node", label: "n2" },
    bank: { kind: "store", label: { en: "Bank", zh: "银行" } },
  },
  links: ["job - n1", "job - n2", "n1 > bank", "n2 > bank"],
  controls: {
    id: {
      label: { en: "A transfer's id", zh: "转账的 id" },
      options: [
        { value: "attempt", label: { en: "new each time", zh: "每次都不同" } },
        { value: "work", label: { en: "month and account", zh: "月份加账户" } },
      ],
    },
  },
  async run({ show, drain }, { id }) {
    const sim = new Simulation({ seed: 1, drain });
    const bank = new FakeBank();
    const wage = { account: "ada", amount: 300 };
    const run = new JobRun(sim, {
      job: newJob({ completions: 1 }),
      syncer: () => new JobSyncer(),
      async program(_n, podName) {
        await sim.clock.sleep(20_000);
        if (id === "attempt") await bank.transfer({ id: podName, ...wage });
        else await payWages({ podName, jobName: "payroll", month: "2026-03" }, [wage], bank);
        return true;
      },
    });

    const at = async (time: number) => {
      await sim.run({ until: time });
      const { succeeded, failed } = run.store.books();
      const transfers = await bank.statement();
      return {
        job: { note: `succeeded: ${succeeded}, failed: ${failed}` },
        bank: transfers.map((one) => ({ id: one.id, label: `ada +${one.amount}` })),
      };
    };

    const cut = ["job - n1"];
    const pay = (from: string) => [
      { from, to: "bank", label: { en: "pay Ada", zh: "给 ada 转账" } },
    ];

    show(
      {
        en: "The Job's pod `p1` starts to compute the wages.",
        zh: "Job 的 Pod `p1` 开始计算工资。",
      },
      { ...(await at(2000)), n1: ["p1"] },
    );

    run.evictFromLostNode("p1");
    show(
      {
        en: "n1 loses contact with the API server. Its pod is evicted and counts as failed, but n1 never hears of it.",
        zh: "n1 与 API Server 失联。上面的 Pod 被驱逐，计为失败，但 n1 对此一无所知。",
      },
      { ...(await at(5000)), n1: [{ label: "p1", tone: "warn" }] },
      { cut },
    );

    show(
      {
        en: "The controller starts a replacement. Now two pods are running.",
        zh: "控制器启动了替补。现在有两个 Pod 在运行。",
      },
      { ...(await at(15_000)), n2: ["p2"] },
      { cut },
    );

    show(
      {
        en: "`p1` can still reach the bank, and pays. It can't report its success.",
        zh: "`p1` 仍然能访问银行，于是发了工资，只是没法上报成功。",
      },
      { ...(await at(25_000)), n1: [{ label: "p1", tone: "faded" }] },
      { cut, send: pay("n1") },
    );

    const end = await at(40_000);
    const payments = end.bank.length;
    show(
      payments > 1
        ? {
            en: "`p2` pays too. The Job shows one success, and Ada has two wages.",
            zh: "`p2` 也发了一遍。Job 显示成功一次，ada 却领了两份工资。",
          }
        : {
            en: "`p2` sends the same id, so the bank refuses it. The work ran twice, and took effect once.",
            zh: "`p2` 用的是同一个 id，被银行拒绝。任务执行了两次，只生效一次。",
          },
      {
        ...end,
        bank: { items: end.bank, tone: payments > 1 ? "fail" : "ok" },
        n2: [{ label: "p2", tone: "ok" }],
      },
      { cut, send: pay("n2") },
    );
    return { succeeded: run.store.books().succeeded, payments };
  },
});
