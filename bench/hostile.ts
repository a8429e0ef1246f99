/**
 * The time to a verdict for honest submissions, alone and while the costliest attacks of the corpus
 * are submitted in a loop, each from its own account.
 *
 *     npx tsx bench/hostile.ts [submissions=40] [attacks=8] [candidates=all] [sqlite|postgresql]
 */
import { setTimeout as sleep } from "node:timers/promises";
import { createGraderPool } from "@/lib/grader/server/pool";
import { loops } from "@/tests/attacks/corpus/loops";
import { memory } from "@/tests/attacks/corpus/memory";
import { submission } from "@/tests/attacks/submission";
import { client, edited, lab, onEachSite, sizes } from "./hosting/site";
import { labCode } from "./load/labs";
import { printTable, quantile } from "./table";

const [submissions = 40, attacks = 8, candidates = Infinity] = sizes;
const { solution } = await labCode(lab);
const worst = await costliest();
console.log(worst.map(({ id, ms }) => `${id} (${ms.toFixed(0)} ms)`).join(", "));

await onEachSite(attacks + submissions, async ({ people, start }) => {
  const { url } = await start();
  const clients = people.map((person) => client(url, person));
  async function honest(count: number): Promise<number[]> {
    const times: number[] = [];
    for (const api of clients.slice(attacks, attacks + count)) {
      await sleep(Math.random() * 300);
      const begun = performance.now();
      const verdict = await api.verdict(await api.submit(edited(solution)));
      if (verdict !== "passed") throw new Error(`An honest submission got the verdict ${verdict}.`);
      times.push(performance.now() - begun);
    }
    return times;
  }
  await honest(10);
  const alone = await honest(submissions);

  let attacking = true;
  const rounds = worst.map(() => 0);
  const attackers = worst.map(async ({ files }, index) => {
    const api = clients[index]!;
    while (attacking) {
      // An attacker who hits the rate limit waits and goes on.
      const id = await api.submit(edited(files)).catch(() => sleep(1_000));
      if (id && (await api.verdict(id))) rounds[index]! += 1;
    }
  });
  // The queue cannot know an attacker before their first run has ended.
  const onset: number[] = [];
  while (rounds.includes(0)) {
    onset.push(...(await honest(1)));
    await sleep(2_000);
  }
  const beside = await honest(submissions);
  attacking = false;
  await Promise.all(attackers);
  printTable([
    ...[0.5, 0.95].map((q) => {
      const [usual, now] = [quantile(alone, q), quantile(beside, q)];
      return {
        what: `p${q * 100}: alone · under attack`,
        figure: `${usual.toFixed(0)} ms · ${now.toFixed(0)} ms · ${(now / usual).toFixed(2)}×`,
        goal: "≤ 2×",
      };
    }),
    {
      what: "longest during the attackers' first round",
      figure: `${quantile(onset, 1).toFixed(0)} ms`,
    },
    { what: "attacks graded", figure: String(rounds.reduce((a, b) => a + b)) },
  ]);
});

async function costliest() {
  const pool = createGraderPool({ size: 1 });
  const timed = [];
  for (const attack of [...loops, ...memory].slice(0, candidates)) {
    // The last attack may have cost the sandbox its process; starting one is not this attack's cost.
    await pool.grade({ lab, files: solution, seed: 1 });
    const files = submission(attack);
    timed.push({ id: attack.id, files, ms: (await pool.grade({ lab, files, seed: 1 })).realMs });
  }
  await pool.close();
  return timed.sort((a, b) => b.ms - a.ms).slice(0, attacks);
}
