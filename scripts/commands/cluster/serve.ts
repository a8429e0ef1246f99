import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import type { SessionOptions } from "@/cluster/session/session";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import { openLocalPort } from "@/cluster/local-port/server";
import { onClosedOutput } from "../../shared/closed-output";
import { isUnfinished } from "@/lib/contract/command-splitter/commands";
import { replayLink, withoutControls, type OpenedLink } from "./link";
import { LocalRuns } from "./local-runs";
import type { PartsFolder } from "../../shared/cluster/parts-folder";
import { clusterMessages } from "./messages";

/** In real ms. Files are polled because editors save in ways that file watchers miss. */
const tickPeriod = 10;
const pollPeriod = 500;

/** Runs a cluster in real time until the process is stopped. */
export async function serve(
  options: SessionOptions,
  port: number,
  folder: PartsFolder | undefined,
  link?: OpenedLink,
): Promise<never> {
  const { kit, drain, nodes, seed = 1, locale = "en" } = options;
  const words = clusterMessages[locale];
  onClosedOutput(() => process.exit(0));
  // kubectl compares some timestamps with the wall clock.
  const startAt = Math.max(0, timeOf(new Date().toISOString()) - 5_000);
  let parts = { ...options.replacements };
  const runs = new LocalRuns(
    { kit, drain, ...(link?.stage ?? { nodes, startAt, hasEditor: false }) },
    link?.run.recording ?? { seed, locale, lineup: { own: [], mistakes: [] } },
    () => parts,
    locale,
  );
  // A link's commands and files come from a stranger, and must not control this terminal.
  const print = (text: string) => process.stdout.write(link ? withoutControls(text) : text);
  if (link) print(await replayLink(runs, link.run, locale));
  await runs.current.tick(0);
  const localPort = await openLocalPort(
    (request) => runs.current.roundTrip(request),
    kit.schemas,
    port,
  ).catch(() => {
    throw new Error(words.portTaken(port));
  });
  const kubeconfig = path.join(mkdtempSync(path.join(tmpdir(), "reconcile-")), "kubeconfig");
  writeFileSync(kubeconfig, localPort.kubeconfig);
  const setting =
    process.platform === "win32"
      ? `PowerShell:  $env:KUBECONFIG="${kubeconfig}"\n  cmd:         set "KUBECONFIG=${kubeconfig}"`
      : `export KUBECONFIG="${kubeconfig}"`;
  console.log(
    `${words.ready(localPort.url)}\n\n  ${setting}\n  kubectl get nodes\n\n${words.prompt}`,
  );
  let typed = "";
  let shownPrompt: string | undefined;
  const lines: string[] = [];
  createInterface({ input: process.stdin }).on("line", (line) => {
    typed += line;
    // A shell in a container asks for the rest of a command itself.
    if (runs.current.session.prompt === undefined && isUnfinished(typed)) {
      typed += "\n";
      if (process.stdin.isTTY) process.stdout.write("> ");
      return;
    }
    lines.push(typed);
    typed = "";
    shownPrompt = undefined;
  });

  async function enter(line: string): Promise<void> {
    // A new command ends one that is still watching.
    const { session } = runs.current;
    if (process.stdin.isTTY && session.isBusy) await runs.current.apply({ type: "interrupt" });
    session.why.hasColors = !link && (process.stdout.hasColors?.() ?? false);
    const output = session.prompt === undefined ? await runs.execute(line) : undefined;
    if (output === undefined)
      await runs.current.apply({ type: "run", lines: [line], isFast: false });
    else print(`${output}\n`);
  }

  function reload(from: PartsFolder): void {
    const { changed, problems } = from.refresh();
    try {
      if (changed.length > 0) {
        const restarted = runs.current.session.live.switchParts({ ...from.replacements });
        parts = { ...from.replacements };
        console.log(words.restarted(changed.join(", "), restarted.join(", ")));
      }
    } catch (error) {
      problems.push(`${changed.join(", ")}: ${String(error)}`);
    }
    for (const problem of problems) console.error(`${problem}\n${words.kept}`);
  }

  const reported = new Set<string>();
  for (let ticked = performance.now(), polled = ticked; ; await sleep(tickPeriod)) {
    // Piped lines wait for each other, so that `rewind` finds the commands before it finished.
    if (lines.length > 0 && (process.stdin.isTTY || !runs.current.session.isBusy)) {
      await enter(lines.shift()!);
      ticked = performance.now();
    }
    const { current } = runs;
    const now = performance.now();
    // After the computer has slept, don't simulate all the time that was missed.
    const output = await current.tick(Math.min(now - ticked, 5_000));
    ticked = now;
    for (const { kind, text } of output) if (kind !== "command" && kind !== "input") print(text);
    if (process.stdin.isTTY && current.session.prompt !== shownPrompt)
      print((shownPrompt = current.session.prompt) ?? "");
    if (current.session.shell.draft) {
      console.error(words.link.noEditor);
      await current.apply({ type: "edit" });
    }
    const { lastError } = current.session.live.recorder;
    const crash = lastError && words.crashed(lastError.process, lastError.text);
    if (crash && !reported.has(crash)) console.error(crash);
    if (crash) reported.add(crash);
    if (folder && now - polled >= pollPeriod) {
      polled = now;
      reload(folder);
    }
  }
}
