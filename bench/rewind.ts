/** Looking back and branching at the end of a run on three nodes, in a real Chromium. Needs a build (`npm start` once). */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { consoleWords } from "@/cluster/ui/common/words";
import { timelineWords } from "@/cluster/ui/timeline/words";
import { launchChromium } from "@/scripts/dev-tools/chromium";
import { OwnServer } from "@/tests/e2e/helpers/own-server";
import { costOf, shown, type Cost } from "./cluster/page-probes";
import { printTable, quantile, type Row } from "./table";

const rounds = Number(process.env.ROUNDS ?? 3);
const words = { ...consoleWords.en, timeline: timelineWords.en };
const rows: Row[] = [];

const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile bench "));
const server = await OwnServer.start(dataDir);
const browser = await launchChromium();
const devtools = await browser.newBrowserCDPSession();
const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
page.setDefaultTimeout(10 * 60_000);
const button = (name: string) => page.getByRole("button", { name, exact: true });
const input = page.getByRole("textbox", { name: words.terminal.input });

const median = (costs: readonly Cost[]): Cost => ({
  seconds: quantile(
    costs.map(({ seconds }) => seconds),
    0.5,
  ),
  processor: quantile(
    costs.map(({ processor }) => processor),
    0.5,
  ),
});

let commands = 0;
async function run(line: string): Promise<void> {
  const number = ++commands;
  await input.fill(`${line}; echo done-$((${number}))`);
  await input.press("Enter");
  await shown(page, ".xterm-rows", new RegExp(`done-${number}`));
}

async function lookBack(): Promise<void> {
  await page.getByRole("slider").press("ArrowLeft");
  await shown(page, `[aria-label="${words.timeline.past.output}"]`, /done/);
}

async function branch(): Promise<void> {
  await run("kubectl get deployments");
}

async function deleteBranch(): Promise<void> {
  await button(words.timeline.remove(words.timeline.branch(1))).click();
}

try {
  await page.goto(`${server.url}/en/labs/cluster`);
  await shown(page, "[role=timer]", /\d:\d\d/);
  await button(words.clock.pause).click();
  const boots: Cost[] = [];
  // A boot ends like a branch, with the output of a first command.
  for (let i = 0; i < rounds; i++) {
    boots.push(
      await costOf(devtools, () =>
        button(words.reset)
          .click()
          .then(() => run("kubectl get nodes")),
      ),
    );
  }
  const boot = median(boots);
  const add = (what: string, { seconds, processor }: Cost, goal?: string): void =>
    void rows.push({
      what,
      figure: `${seconds.toFixed(2)} s = ${(seconds / boot.seconds).toFixed(1)} boots (processor ${processor.toFixed(2)} s = ${(processor / boot.processor).toFixed(1)})`,
      goal,
    });
  add("one boot, in a page that is already open", boot);

  await run(
    "kubectl apply -f guestbook.yaml; kubectl expose deployment guestbook --port=80 --target-port=8080",
  );
  let elapsed = 0;
  for (const minutes of [5, 20]) {
    await run(`sleep ${minutes - elapsed}m`);
    elapsed = minutes;
    const looks: Cost[] = [];
    const colds: Cost[] = [];
    const prepared: Cost[] = [];
    for (let i = 0; i < rounds; i++) {
      looks.push(await costOf(devtools, lookBack));
      const cold = await costOf(devtools, branch);
      colds.push(cold);
      await deleteBranch();
      await lookBack();
      // The page replays the run up to the selected moment while its user thinks and types.
      await page.waitForTimeout(1_500 * cold.seconds);
      prepared.push(await costOf(devtools, branch));
      await deleteBranch();
    }
    add(`${minutes} minutes: look back`, median(looks));
    add(
      `${minutes} minutes: branch at once`,
      median(colds),
      minutes === 5 ? "≤ 3 boots" : undefined,
    );
    add(`${minutes} minutes: branch after a pause`, median(prepared));
  }
} finally {
  await browser.close();
  await server.stop();
  rmSync(dataDir, { recursive: true, force: true });
}
printTable(rows);
