/** `npm run record-kubernetes [AREA...]`: writes a real control plane's answers into cases/. */
import { readFileSync, writeFileSync } from "node:fs";
import pLimit from "p-limit";
import { parseDocument, type Document } from "yaml";
import { includesGenerated, recordVerdicts } from "./generated/verdicts";
import { answerTo, commandOf, prepare, type Answer, type Player } from "./player";
import { startRealCluster } from "./real-cluster";
import { readAreas, type Area, type Case } from "./suite";
import { controlPlaneSkipReason } from "@/scripts/shared/control-plane/version";

async function answersTo(player: Player, testCase: Case): Promise<Answer[]> {
  await prepare(player, testCase);
  const answers: Answer[] = [];
  for (const step of testCase.steps) {
    const isAwaited = ({ output = "" }: Answer) => new RegExp(step.until ?? "", "m").test(output);
    const answer = await answerTo(player, testCase, step, isAwaited);
    if (!isAwaited(answer)) {
      console.error(`${testCase.name}: ${commandOf(step)} never printed /${step.until}/`);
      process.exitCode = 1;
    }
    answers.push(answer);
  }
  return answers;
}

function write(document: Document, stepPath: readonly unknown[], answer: Answer): void {
  for (const key of ["fails", "status", "output"] as const) {
    document.deleteIn([...stepPath, key]);
    if (answer[key] !== undefined) document.setIn([...stepPath, key], answer[key]);
  }
}

async function record(player: Player, { name, file, cases }: Area): Promise<void> {
  const document = parseDocument(readFileSync(file, "utf8"));
  const answers = await pLimit(5).map(cases, (one) => answersTo(player, one));
  for (const [i, ofCase] of answers.entries())
    for (const [j, answer] of ofCase.entries()) write(document, [i, "steps", j], answer);
  writeFileSync(file, document.toString({ lineWidth: 0, flowCollectionPadding: false }));
  console.log(`${name}: recorded ${cases.length} cases`);
}

if (controlPlaneSkipReason) {
  console.error(`Can't record: ${controlPlaneSkipReason}.`);
  process.exit(2);
}
const areas = readAreas(process.argv.slice(2).join(","));
const cluster = await startRealCluster();
try {
  for (const area of areas) await record(cluster, area);
  if (includesGenerated(areas)) await recordVerdicts(cluster);
} finally {
  await cluster.stop();
}
