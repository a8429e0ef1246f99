import { fstatSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type AddOn, addOns } from "@/cluster/finale/add-ons";
import type { Disclosure } from "@/cluster/tools/why/disclosure";
import type { Output, SessionOptions } from "@/cluster/session/session";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import { openLocalPort } from "@/cluster/local-port/server";
import { onClosedOutput } from "../../shared/closed-output";
import { Refusal } from "../../shared/student/messages";
import { AttemptEnding, exitCodes } from "./attempt-ending";
import { replayLink, withoutControls, type OpenedLink } from "./link";
import { LocalRuns } from "./local-runs";
import type { PartsFolder } from "../../shared/cluster/parts-folder";
import { clusterMessages } from "./messages";
import { loadSolution, orRefusal } from "./mission";
import { MissionFolder } from "./mission-folder";
import { MissionReport } from "./mission-report";
import { startStallWatchdog } from "./stall-watchdog";
import { Terminal } from "./terminal";

/** In real ms. Files are polled because editors save in ways that file watchers miss. */
const tickPeriod = 10;
const pollPeriod = 500;
/** In real ms: how often a skip pauses to print what has happened. */
const skipSlice = 200;
/** In virtual ms: about how long a mission's setup takes at most. */
const setupTime = 120_000;
/** The commands that give a mission's cause away. As on its page, they are off while its solution is withheld. */
const revealingCommand = /(^|[;&|(])\s*why\b|^\s*(timeline|rewind|branch)\b/;

/** Runs a cluster in real time until the process is stopped, or until a mission that is not from a link has its verdict. */
export async function serve(
  options: SessionOptions,
  port: number,
  folder: PartsFolder | undefined,
  { run: link, mission }: Partial<OpenedLink>,
): Promise<never> {
  const { kit, drain, nodes, seed = 1, locale = "en" } = options;
  const words = clusterMessages[locale];
  onClosedOutput(() => process.exit());

  // Clients compare some timestamps with the wall clock. A mission starts at a full minute, as on its page.
  const wallTime = timeOf(new Date().toISOString());
  const bootTime = mission ? setupTime + (wallTime % 60_000) : 5_000;
  const startAt = Math.max(0, wallTime - bootTime);
  const opening = link?.recording ?? { seed, locale, lineup: { own: [], mistakes: [] } };
  const stage = link ? { nodes: link.nodes } : { nodes, startAt, hasEditor: false };

  let parts = { ...options.replacements };
  // A link was opened only after the site had given its mission's solution.
  let disclosure: Disclosure = mission && !link ? "withheld" : "open";
  const runs = new LocalRuns(
    { kit, drain, ...stage, mission: mission?.mission, disclosure: () => disclosure },
    opening,
    () => parts,
    locale,
  );

  const report = mission && new MissionReport(mission, opening.seed, locale);
  const grade = () =>
    runs.current.session.attempt?.grade ?? { verdict: "open" as const, reached: 0 };
  // A link's commands and files come from a stranger, and must not control this terminal.
  const sanitize = (text: string) => (link ? withoutControls(text) : text);
  if (link) process.stdout.write(sanitize(await replayLink(runs, link, locale)));
  for (const { kind, text } of await runs.current.tick(0))
    if (kind === "error") process.stdout.write(sanitize(text));

  // The next request or line ends a pause. A mission begins with one, so that its story can be read.
  let isPaused = mission !== undefined && !link;

  const localPort = await openLocalPort(
    (request) => {
      isPaused = false;
      return runs.current.roundTrip(request);
    },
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

  const files = report && !link ? new MissionFolder(report.variant, locale) : undefined;
  const ending = files && new AttemptEnding(locale, print);
  const paragraphs = [
    files && report?.briefing(grade()),
    files?.names.length && words.mission.files(files.path, files.names),
    files?.kept.length && words.mission.kept(files.kept),
    `${words.ready(localPort.url)}\n\n  ${setting}\n  kubectl get nodes`,
    ...addOns
      .filter(({ lab }) => parts[lab])
      .map((addOn) => addOn.words[locale].ready(writeExample(addOn, path.dirname(kubeconfig)))),
    files
      ? `${words.mission.commands}\n\n${words.mission.practice}\n${words.mission.paused}\n`
      : words.prompt,
  ];
  console.log(paragraphs.filter(Boolean).join("\n\n"));

  const terminal = new Terminal({
    input: process.stdin,
    output: process.stdout,
    quitWarning: ending ? words.mission.quitWarning : words.quitWarning,
    onQuit: () => (ending ? ending.abandon() : process.exit(exitCodes.interrupted)),
  });
  if (folder) startStallWatchdog();
  // A background job reads from the null device, and must keep serving its clients.
  const canInputEnd = process.stdin.isTTY || !fstatSync(0).isCharacterDevice();

  function print(text: string): void {
    terminal.print(sanitize(text));
  }

  function printError(line: string): void {
    terminal.print(sanitize(`${line}\n`), process.stderr);
  }

  function isBusy(): boolean {
    const { session } = runs.current;
    return session.isBusy || session.isUrgent || Boolean(ending?.isOver);
  }

  async function enter(line: string): Promise<void> {
    const { session } = runs.current;
    if (report && line.trim() === "pause") {
      isPaused = true;
      return print(`${words.mission.paused}\n`);
    }
    if (mission && disclosure !== "open" && revealingCommand.test(line)) {
      const answer = await orRefusal(loadSolution(mission));
      if (answer instanceof Refusal) return printError(answer.text[locale]);
      disclosure = session.disclosure = "open";
    }

    // Reading takes none of the mission's time.
    isPaused &&= /^\s*(hint|goals|help)\s*$/.test(line);
    session.why.hasColors = !link && (process.stdout.hasColors?.() ?? false);
    const edits = files?.takeEdits() ?? {};
    if (Object.keys(edits).length > 0) await runs.current.apply({ type: "save", files: edits });
    if (report && line.trim() === "help") print(`${words.mission.commands}\n\n`);
    const output =
      session.prompt === undefined
        ? ((await report?.execute(line, grade())) ?? (await runs.execute(line)))
        : undefined;
    if (output === undefined)
      await runs.current.apply({ type: "run", lines: [line], isFast: false });
    else print(`${output}\n`);
  }

  async function show(output: readonly Output[]): Promise<void> {
    const textOf = (...kinds: Output["kind"][]) =>
      output.flatMap(({ kind, text }) => (kinds.includes(kind) ? text : [])).join("");
    // Commands lead to goals, goals to the review, and the review to the verdict.
    const text = [
      textOf("text", "error"),
      report?.goalNews(grade()),
      files && report?.deadlineNews(runs.current.session),
      textOf("fixReview"),
      await report?.verdictNews(grade()),
    ].join("");
    if (text) print(text);
  }

  function reload(from: PartsFolder): void {
    const { changed, problems } = from.refresh();
    try {
      if (changed.length > 0) {
        const restarted = runs.current.switchParts({ ...from.replacements });
        parts = { ...from.replacements };
        print(`${words.restarted(changed.join(", "), restarted.join(", "))}\n`);
      }
    } catch (error) {
      problems.push(`${changed.join(", ")}: ${String(error)}`);
    }
    for (const problem of problems) printError(`${problem}\n${words.kept}`);
  }

  const reported = new Set<string>();
  for (let ticked = performance.now(), polled = ticked; ; await sleep(tickPeriod)) {
    if (terminal.takeInterrupt()) {
      isPaused = false;
      await runs.current.apply({ type: "interrupt" });
    } else if (terminal.hasLines && !isBusy()) {
      await enter(terminal.takeLine());
      ticked = performance.now();
    }

    const { current } = runs;
    const hasInputEnded = canInputEnd && terminal.isClosed;
    const now = performance.now();
    // After the computer has slept, don't simulate all the time that was missed.
    const ms = isPaused && !hasInputEnded ? 0 : Math.min(now - ticked, 5_000);
    await show(await current.tick(ms, skipSlice));
    ticked = now;

    ending?.update(current.session, hasInputEnded && !terminal.hasLines);
    const { prompt } = current.session;
    terminal.showStatus({ isBusy: isBusy(), prompt: prompt && sanitize(prompt) });
    if (current.session.shell.draft) {
      printError(words.link.noEditor);
      await current.apply({ type: "edit" });
    }

    const { lastError } = current.session.live.recorder;
    const crash = lastError && words.crashed(lastError.process, lastError.text);
    // In a mission, a reference's crash is a symptom that the student has to find.
    if (crash && !reported.has(crash) && (folder || !files)) printError(crash);
    if (crash) reported.add(crash);

    if (folder && now - polled >= pollPeriod) {
      polled = now;
      reload(folder);
    }
  }
}

/** Writes an add-on's manifest for real kubectl, and returns its path. */
function writeExample({ example }: AddOn, folder: string): string {
  const file = path.join(folder, example.name);
  writeFileSync(file, example.text);
  return file;
}
