/**
 * `npm run bench -- why`: how often `why` reaches the cause of a mission, and what recording for it costs.
 * The cost is processor time, as the median of alternating runs.
 */
import { setImmediate as drain } from "node:timers/promises";
import { Session, type SessionOptions } from "@/cluster/session/session";
import { hasBug } from "@/lib/contract/mission";
import { builtKit } from "@/scripts/shared/cluster/built";
import { loadMissions } from "@/scripts/shared/missions/load";
import { tryWhy } from "@/scripts/shared/missions/prove-why";
import { coveringVariants, nameOf } from "@/scripts/shared/missions/seeds";

const options = { kit: builtKit(), drain: () => drain() };
const rounds = 7;
const work = [
  "kubectl apply -f guestbook.yaml",
  "kubectl expose deployment guestbook --port=80 --target-port=8080",
  "kubectl scale deployment guestbook --replicas=20",
  "sleep 15",
  "kubectl set image deployment/guestbook '*=guestbook:1.1'",
  "sleep 45",
];

async function cost(causes: SessionOptions["causes"]): Promise<[boot: number, run: number]> {
  const time = () => process.cpuUsage().user / 1000;
  const start = time();
  const session = new Session({ ...options, causes });
  await session.tick(0);
  const booted = time();
  await session.play(work);
  return [booted - start, time() - booted];
}

const samples = { off: [] as number[][], on: [] as number[][] };
await cost(undefined);
for (let round = 0; round < rounds; round++)
  for (const mode of round % 2 ? (["on", "off"] as const) : (["off", "on"] as const))
    samples[mode].push(await cost(mode === "on" ? undefined : false));
for (const [i, name] of ["boot", "a rollout of 20 pods"].entries()) {
  const [off = 0, on = 0] = [samples.off, samples.on].map(
    (all) => all.map((one) => one[i]!).sort((a, b) => a - b)[rounds >> 1],
  );
  console.log(
    `${name}: ${off.toFixed(0)} ms without recording, ${on.toFixed(0)} ms with it (${(on / off).toFixed(2)}×)`,
  );
}

const names = { reached: "reaches the cause", inconclusive: "cannot tell", wrong: "misleads" };
const counts = { [names.reached]: 0, [names.inconclusive]: 0, [names.wrong]: 0, "has no check": 0 };
for (const loaded of await loadMissions(() => true)) {
  if (!loaded.ok || loaded.value.mission.kind !== "mission" || hasBug(loaded.value.mission))
    continue;
  for (const variant of coveringVariants(loaded.value.mission)) {
    const { outcome } = (await tryWhy(options, variant, loaded.value.answer)) ?? {};
    const name = outcome ? names[outcome] : "has no check";
    counts[name]!++;
    if (outcome !== "reached") console.log(`${loaded.id}, ${nameOf(variant)}: ${name}`);
  }
}
console.table(counts);
