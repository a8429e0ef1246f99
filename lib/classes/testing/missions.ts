/** Fixtures for the tests of assigned missions. Not part of the product. */
import type { SavedRun } from "@/lib/contract/assigned-mission";
import { type Mission, missionLab } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import { submit } from "@/lib/progress/submissions";
import type { Scope } from "../model/access";
import { queueFinalReplays } from "../work/final-replays";
import { saveRun } from "../work/missions";

const nothing = { parameters: {}, files: {}, setup: [], events: [] };

/** It has six variants. */
export const mission: Mission = {
  ...nothing,
  id: "outage",
  kind: "mission",
  lesson: "intro",
  module: "basics",
  title: { en: "Outage", zh: "故障" },
  summary: { en: "", zh: "" },
  minutes: 5,
  difficulty: "medium",
  version: "v1",
  story: { en: [], zh: [] },
  cluster: { nodes: 1, addons: [] },
  standardFiles: false,
  parameters: { app: ["shop", "billing", "catalog"] },
  causes: ["selector", "port"].map((id) => ({ ...nothing, id })),
  causesAtOnce: 1,
  traffic: {},
  goals: [],
  rules: [],
};

export function runOf(
  seed: number,
  lines: readonly string[],
  changes: Partial<SavedRun<Recording>> = {},
): SavedRun<Recording> {
  const recording: Recording = {
    seed,
    locale: "en",
    lineup: { own: [], mistakes: [] },
    behaviorVersion: 2,
    kitVersion: "v1",
    missionVersion: mission.version,
    inputs: lines.map((line, at) => ({ type: "run", at, lines: [line], isFast: false })),
    end: lines.length,
  };
  return { key: "first", recording, sources: {}, playedAt: 0, isFinished: false, ...changes };
}

export async function submitRecording(
  { db, viewer }: Pick<Scope, "db" | "viewer">,
  recording: Recording,
): Promise<string> {
  const path = "recording.json";
  const lab = { id: missionLab(mission.id), version: "v1", files: [{ path }], starter: {} };
  return (await submit(db, viewer, lab, { files: { [path]: JSON.stringify(recording) } })).id;
}

export const save = (student: Scope, run: SavedRun<Recording>, now?: number): Promise<void> =>
  saveRun(student, mission, run, () => submitRecording(student, run.recording), now);

export const replayUnfinished = ({ db }: Scope, now?: number): Promise<number> =>
  queueFinalReplays(db, (viewer, _, run) => submitRecording({ db, viewer }, run.recording), now);
