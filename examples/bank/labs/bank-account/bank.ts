import type { Simulation } from "@reconcile/vitest";
import { deposit } from "./solution/account";

type Deposit = { id: string; amount: number };

/** Sends deposits to a bank that runs the student's code, and returns its answers. */
export async function play(sim: Simulation, ...steps: (Deposit | "crash")[]): Promise<unknown[]> {
  const client = sim.client("client");
  const bank = sim.spawn("bank", ({ disk, net }) => ({
    onMessage(from: string, { id, amount }: Deposit) {
      net.send(from, deposit(disk, id, amount));
    },
  }));

  for (const step of steps) {
    if (step === "crash") {
      bank.crash();
      bank.restart();
    } else {
      client.send("bank", step);
    }
    await sim.advance(100);
  }

  return client.take().map(({ message }) => message);
}
