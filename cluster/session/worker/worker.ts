/** The cluster's worker in the browser's sandbox. This is the only place on the page where a student's parts run. */
import { replaceBuiltins } from "@/lib/grader/harness/builtins";
import { ConsoleState, formatLine, installConsole } from "@/lib/grader/harness/console";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { hidesFaults, revealsCause, symptomsOf } from "@/cluster/missions/symptoms";
import type { Answer, Request } from "./protocol";
import { RecordedSession, replay } from "../recording";
import { resultOf } from "@/cluster/missions/result";
import type { Input, Recording } from "@/lib/contract/recording";
import { MomentRecorder } from "../timeline/moment-recorder";
import { ActivityRecorder } from "../demonstration/activity-recorder";
import { IncidentMonitor } from "../incident";
import { Playback } from "./playback";
import { drain } from "./drain";
import { effectsOf } from "./effects";
import type { Session } from "../session";
import { snapshotOf, type Snapshot } from "@/cluster/live/snapshot";

/** How long a tick may compute before the page gets an update, in real ms. */
const tickBudgetMs = 120;
/** In virtual ms. */
const progressPeriod = 5_000;

let kit: ClusterBundle;
let recorded: RecordedSession;
let session: Session;
let hasSentRecording = false;
let hasHiddenFaults = false;
/** The virtual time at which a tick next reports the recording. Undefined if the page has not asked for that. */
let progressDue: number | undefined;
let reportedChange = 0;
let cachedSnapshot: { readonly snapshot: Snapshot; readonly staleAt: number } | undefined;
let knownFiles = new Map<string, string>();
let monitor: IncidentMonitor | undefined;
let activity: ActivityRecorder | undefined;
let moments: MomentRecorder | undefined;
/** While an attempt is being resumed: its playback, and the requests that have to wait for its end. */
let resuming: { readonly playback: Playback; readonly held: Request[] } | undefined;

// Sorting, dates and rounding have to be the server's, or its replay of a mission could go another way.
replaceBuiltins(globalThis);

const consoleState = new ConsoleState();
function log(values: readonly unknown[]): string {
  const line = formatLine(values, consoleState.depth);
  session?.live.recorder.log(line);
  return line;
}
installConsole(globalThis, () => ({
  state: consoleState,
  now: session?.live.sim.now ?? 0,
  write(_level, values) {
    const line = log(values);
    activity?.addLine(line, new Error().stack);
  },
}));
self.addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  log(["Uncaught (in promise)", event.reason]);
});

const showsOnlySymptoms = () => hasHiddenFaults && !session.attempt?.isFinished;

/** A snapshot of a large cluster is expensive, so taking them gets at most a tenth of the time. */
function currentSnapshot(): Snapshot {
  const start = performance.now();
  if (!cachedSnapshot || start >= cachedSnapshot.staleAt) {
    cachedSnapshot = {
      snapshot: snapshotOf(session.live),
      staleAt: start + 10 * (performance.now() - start),
    };
  }
  const snapshot = { ...cachedSnapshot.snapshot, now: session.live.sim.now };
  return showsOnlySymptoms() ? symptomsOf(snapshot) : snapshot;
}

function currentTrace(): Answer {
  const { recorder, sim, cluster } = session.live;
  const start = sim.now - (session.attempt?.elapsed ?? 0);
  return {
    trace: recorder.trace(
      sim.seed,
      ["kubectl", ...cluster.processes],
      (event) => !showsOnlySymptoms() || !revealsCause(event, start),
    ),
  };
}

function progress(): Recording | undefined {
  const { now } = session.live.sim;
  if (progressDue === undefined || hasSentRecording || resuming) return undefined;
  if (now < progressDue && recorded.lastChange === reportedChange) return undefined;
  reportedChange = recorded.lastChange;
  progressDue = now + progressPeriod;
  return recorded.recording;
}

function apply(input: Input): Promise<void> {
  progressDue &&= 0;
  if (input.type !== "save") moments?.mark();
  return recorded.apply(input);
}

function observe(): void {
  const { attempt, live } = session;
  if (attempt?.mission.kind === "mission")
    (monitor ??= new IncidentMonitor(attempt, live.stored)).observe();
  moments?.observe();
}

async function tick(ms: number): Promise<Answer> {
  const deadline = performance.now() + tickBudgetMs;
  const hasJustPassed = () => !hasSentRecording && session.attempt?.isFinished === true;
  const hasTime = () => {
    observe();
    return performance.now() < deadline;
  };
  const { playback, held = [] } = resuming ?? {};
  if (playback) while (hasTime() && !playback.isDone) await playback.step();
  else await session.tick(ms, () => hasTime() && !hasJustPassed());
  observe();
  if (playback?.isDone) resuming = undefined;
  const recording = !resuming && hasJustPassed() && recorded.recording;
  if (recording) hasSentRecording = true;
  const { shell, attempt, isBooting, isBusy, isUrgent } = session;
  const written = [...shell.files].filter(([name, text]) => knownFiles.get(name) !== text);
  const removed = [...knownFiles.keys()].filter((name) => !shell.files.has(name));
  knownFiles = new Map(shell.files);
  // A question that a recording repeats has been answered before.
  const asked = playback ? undefined : session.why.asked;
  session.why.asked = undefined;
  if (!resuming) for (const request of held) await answer(request);
  const { output = session.takeOutput(), ...news } = moments?.takeNews() ?? { moments: [] };
  return {
    status: {
      snapshot: currentSnapshot(),
      grade: attempt?.grade,
      activity: activity?.read(),
      incident: monitor?.incident,
      deadline: attempt?.deadline,
      resuming: resuming?.playback.progress,
      isBooting: isBooting || resuming !== undefined,
      isBusy,
      isUrgent: isUrgent || playback !== undefined,
      draft: resuming ? undefined : shell.draft,
      prompt: session.prompt,
    },
    output,
    news,
    asked,
    ...(recording && { recording }),
    progress: progress(),
    lastChange: recorded.lastChange,
    ...(written.length > 0 && { written: Object.fromEntries(written) }),
    ...(removed.length > 0 && { removed }),
  };
}

/** The requests that need not wait until an attempt has been resumed. */
const immediateRequests = ["tick", "complete", "trace", "own", "why", "disclose", "outputs"];

async function answer(request: Request): Promise<Answer | void> {
  if (resuming && !immediateRequests.includes(request.type))
    return void resuming.held.push(request);

  switch (request.type) {
    case "boot": {
      const { bootConfig, locale, lineup, behaviorVersion, own } = request;
      activity = bootConfig.observed && new ActivityRecorder(bootConfig.observed);
      const warnsOfReplacements = !bootConfig.mission && !activity;
      recorded = new RecordedSession(
        { ...bootConfig, kit: activity?.instrument(kit) ?? kit, drain, warnsOfReplacements },
        { ...bootConfig, locale, lineup, behaviorVersion },
        own,
      );
      session = recorded.session;
      activity?.follow(session);
      session.why.hasColors = request.hasColors ?? false;
      hasHiddenFaults = bootConfig.mission !== undefined && hidesFaults(bootConfig.mission);
      knownFiles = new Map(session.shell.files);
      progressDue = request.reportsProgress ? 0 : undefined;
      if (request.hasTimeline) moments = new MomentRecorder(recorded, () => monitor?.incident);
      return;
    }
    case "resume": {
      const marks = { mark: () => moments?.mark(), at: request.moment };
      resuming = { playback: new Playback(recorded, request.recording, marks), held: [] };
      return { kitVersion: kit.version };
    }
    case "effects":
      return { effects: await effectsOf(recorded, request.recording), kitVersion: kit.version };
    case "load":
      return;
    case "judge": {
      const { mission, recording } = request;
      const stage = { kit, drain, mission, nodes: mission.cluster.nodes };
      const { attempt } = await replay(stage, recording, {});
      return { result: attempt && resultOf(attempt) };
    }
    case "own":
      recorded.own = request.own;
      return;
    case "disclose":
      session.disclosure = request.disclosure;
      return;
    case "script":
      return session.runScript(request.lines);
    case "tick":
      return tick(request.ms);
    case "skip":
      return session.skip(request.ms);
    case "complete":
      return { completions: session.shell.complete(request.line) };
    case "why":
      return { why: session.why.ask(request.question) };
    case "outputs":
      return { outputs: session.attempt?.evidence?.outputs };
    case "trace":
      return currentTrace();
    case "save":
      for (const name of request.removed ?? []) knownFiles.delete(name);
      for (const [name, text] of Object.entries(request.files)) knownFiles.set(name, text);
      return apply(request);
    default:
      return apply(request);
  }
}

self.addEventListener(
  "message",
  async ({
    data,
  }: MessageEvent<{ type: "setup"; setup: string } | { type: "call"; data: Request }>) => {
    if (data.type === "setup") {
      kit = JSON.parse(data.setup) as ClusterBundle;
      return postMessage({ type: "ready" });
    }
    const result = await answer(data.data).catch((error: unknown) => ({ error: String(error) }));
    postMessage({ type: "result", result: result ?? {} });
  },
);
