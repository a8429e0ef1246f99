import { suite, type TestContext } from "@/lib/grader/harness/api";
import type * as solution from "./solution";

type Deposit = { id: string; amount: number };
const first = { id: "a", amount: 50 };
const second = { id: "b", amount: 20 };
const answers = { en: "The balances that the bank reported", zh: "银行依次回复的余额" };

/** Sends deposits to a bank that runs the student's code, and returns its answers. */
function play(t: TestContext<typeof solution>, ...steps: (Deposit | "crash")[]): unknown[] {
  const sim = t.sim();
  const heard: unknown[] = [];
  const bank = sim.spawn("bank", ({ disk, net }) => {
    const { deposit } = t.afresh().account;
    return {
      onMessage(from, message) {
        const { id, amount } = message as Deposit;
        net.send(from, deposit(disk, id, amount));
      },
    };
  });
  const client = sim.spawn("client", ({ net }) => ({
    net,
    onMessage: (_from: string, balance: unknown) => void heard.push(balance),
  }));
  sim.advanceSync(100);
  for (const step of steps) {
    if (step === "crash") {
      bank.crash();
      bank.restart();
    } else client.component?.net.send("bank", step);
    sim.advanceSync(100);
  }
  return heard;
}

export default suite<typeof solution>((lab) => {
  lab.group("deposit", { en: "Stage 1: deposits", zh: "阶段 1：存款" }, () => {
    lab.test("deposit.adds", { en: "Deposits add up", zh: "存款会累加" }, (t) => {
      t.expect(play(t, first, second), answers).toEqual([50, 70]);
    });
    lab.test("deposit.crash", { en: "A crash loses nothing", zh: "崩溃不丢账" }, (t) => {
      t.expect(play(t, first, "crash", second), answers).toEqual([50, 70]);
    });
    lab.test("deposit.retry", { en: "A retry counts once", zh: "重试不重复入账" }, (t) => {
      t.expect(play(t, first, first, "crash", first), answers).toEqual([50, 50, 50]);
    });
  });
});
