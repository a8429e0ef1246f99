/**
 * `npm run bench -- why`: how often `why` reaches the cause of a breakage.
 * It plays each breakage of why/breakages.yaml on a new cluster. `ANSWERS=1` also prints the answers.
 */
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playBreakage, readBreakages, type Answer, type Breakage } from "@/tests/helpers/breakages";
import { printTable } from "./table";

const totals = { "reaches the cause": 0, halfway: 0, "cannot tell": 0, misleads: 0 };

function outcomeOf(answer: Answer, { halfway }: Breakage): keyof typeof totals {
  if (answer.forbidden.length > 0) return "misleads";
  if (answer.missing.length === 0) return "reaches the cause";
  if (halfway?.every((text) => answer.output.includes(text))) return "halfway";
  // An answer that has no part of the cause misleads, unless it admits that it cannot tell.
  return answer.isSilent || !answer.isComplete ? "cannot tell" : "misleads";
}

const bundle = readClusterBundle();
for (const breakage of readBreakages("bench/why/breakages.yaml")) {
  for (const answer of await playBreakage(bundle, breakage)) {
    const outcome = outcomeOf(answer, breakage);
    totals[outcome]++;
    console.log(`${outcome.padEnd(17)}  ${breakage.name}`);
    if (process.env.ANSWERS) console.log(answer.output);
  }
}
console.log();
printTable(Object.entries(totals).map(([what, count]) => ({ what, figure: String(count) })));
