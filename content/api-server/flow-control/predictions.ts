import { QueuePlay } from "@/labs/fair-queuing/public/predictions";
import * as solution from "@/labs/fair-queuing/solution";
import { Simulation } from "@/lib/sim";
import { ManualClock } from "@/lib/sim/manual-clock";
import { drain } from "@/lib/sim/testing/drain";

/** Returns the flows that get the next four seats after three mice have joined an elephant. */
export async function nextFreeSeats(): Promise<string[]> {
  const sim = new Simulation({ seed: 7, drain, network: { delay: 4 } });
  const play = new QueuePlay(sim, solution, { seats: 2, queues: 8, handSize: 2 });
  play.send("elephant", 20, { takes: 20 });
  await sim.run({ until: 35 });
  for (const mouse of ["mouse-1", "mouse-2", "mouse-3"]) play.send(mouse, 1, { takes: 20 });
  await sim.run({ until: 1_000 });
  const next = play.requests
    .filter(({ startedAt = 0 }) => startedAt > 35)
    .sort((a, b) => a.turn! - b.turn!)
    .slice(0, 4)
    .map(({ flow }) => flow);
  return [next.join(", "), `mice: ${next.filter((flow) => flow !== "elephant").length}`];
}

/** Compares a quiet client's wait next to 200 workers that form one flow, and that form 200 flows. */
export async function splitTheElephant(): Promise<string[]> {
  const one = await waitNextTo(1);
  const many = await waitNextTo(200);
  const verdict = many > 2 * one ? "longer" : one > 2 * many ? "shorter" : "same";
  return [`1 flow: ${one} ms`, `200 flows: ${many} ms`, `wait: ${verdict}`];
}

/** Returns how many ms one request waits in a level of two seats that 200 workers keep busy. */
async function waitNextTo(flows: number): Promise<number> {
  const clock = new ManualClock();
  const { random } = new Simulation({ seed: 1 });
  const config = { queues: 128, handSize: 6, queueLengthLimit: 50 };
  const level = new solution.queue_set.QueueSet(clock, config, 2);
  const hashes = Array.from({ length: flows + 1 }, () =>
    BigInt(Math.floor(random.next() * 2 ** 52)),
  );
  const work = { initialSeats: 1, finalSeats: 0, additionalLatency: 0 };
  const send = (flow: number, execute: () => Promise<void>): Promise<unknown> =>
    level.handle({ flow: String(flow), hash: hashes[flow]!, work, waitLimit: 60_000 }, execute);
  const flood = async (flow: number): Promise<void> => {
    for (;;) await send(flow, () => clock.sleep(random.int(10, 30)));
  };
  for (let worker = 0; worker < 200; worker++) void flood(worker % flows);

  const sentAt = 2_000;
  let startedAt: number | undefined;
  clock.setTimer(sentAt, () => void send(flows, async () => void (startedAt = clock.now())));
  for (await drain(); startedAt === undefined; await drain()) clock.advanceTo(clock.next());
  return startedAt - sentAt;
}
