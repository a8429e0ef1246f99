import { readFile } from "node:fs/promises";
import path from "node:path";
import { limits } from "@/lib/auth/rate-limit";
import { loadMissionForSeed } from "@/lib/classes/model/draws";
import { projectRoot } from "@/lib/config/root";
import { recordingLimits } from "@/lib/contract/assigned-mission";
import { hasBug, labOfRevision, missionLab, type Mission } from "@/lib/contract/mission";
import {
  longestReplay,
  missionFile,
  type Recording,
  recordingFile,
  replayTest,
} from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import type { Parts } from "@/lib/grader/compile/parts";
import type { Suite, SuiteInput } from "@/lib/grader/server/suite";
import { checkShape } from "../request-body";
import type { Gradable } from "./gradable";
import { withPartsTested } from "./part-tests";

/** A cluster at rest uses a tenth of this. `npm run bench -- longest-replay` measures the busiest outages. */
const fuelPerMinute = 6_000;
const leastFuel = 60_000;
/** A real recording has more bytes than this for each value, so its size is the limit that it meets. */
const leastBytesPerValue = 5;
const maxRecordingValues = recordingLimits.bytes / leastBytesPerValue;

/** The sender chooses a recording's length, so the fuel stops growing at the longest that is replayed. */
function fuelFor(sent: Partial<Recording> | undefined): number {
  const minutes = typeof sent?.end === "number" ? Math.ceil(sent.end / 60_000) : 0;
  return Math.max(leastFuel, Math.min(minutes, longestReplay) * fuelPerMinute);
}

const readBuiltFile = (name: string): Promise<string> =>
  readFile(path.join(/* turbopackIgnore: true */ projectRoot(), "build/cluster", name), "utf8");

/** A mission is graded by replaying the student's recording. */
export async function gradableMission(mission: Mission): Promise<Gradable> {
  const [version, labs] = await Promise.all([
    readBuiltFile("replay-version"),
    readBuiltFile("labs.json"),
  ]);
  const parts = JSON.parse(labs) as Parts;

  const id = missionLab(mission.id);
  const test = { group: replayTest.id, title: mission.title, hidden: false };
  const suite: Suite = {
    id,
    version,
    files: expectedFiles(parts, Object.keys(parts)),
    starter: {},
    tests: [{ ...test, id: replayTest.id }],
    bundle: "replay.js",
    input: { kind: "parts", parts },
    fuel: leastFuel,
    memoryMb: 112,
  };

  return {
    kind: "mission",
    id,
    version,
    title: mission.title,
    page: `/missions/${mission.id}`,
    groups: [replayTest],
    tests: [{ ...test, id: mission.id }],
    submittable(sent) {
      checkShape(sent[recordingFile] ?? "", maxRecordingValues);
      const folders = new Set(Object.keys(sent).map((file) => file.split("/")[0]!));
      const files = expectedFiles(parts, [...folders].sort());
      // A long recording may keep a grader busy for longer, so it counts once for each 20 minutes.
      const cost = Math.ceil(fuelFor(parseRecording(sent)) / (20 * fuelPerMinute));
      const rateLimit = { ...limits.missionDay, cost };
      return { ...suite, files, fileLimits: recordingLimits, rateLimit };
    },
    async grade(pool, job, sender) {
      const sent = parseRecording(job.files);
      const missionToJudge = sender
        ? await loadMissionForSeed(sender.db, sender.userId, mission, sent?.seed)
        : mission;

      // The server's copy of the mission replaces any that was sent.
      const files = { ...job.files, [missionFile]: JSON.stringify(missionToJudge) };
      const hasNoStudentCode = Object.keys(files).every((file) =>
        [recordingFile, missionFile].includes(file),
      );
      const input: SuiteInput = hasNoStudentCode
        ? { kind: "data", countedBundle: "replay.counted.js" }
        : suite.input;

      const fuel = fuelFor(sent);
      const replay = await pool.grade({ ...job, lab: id, files, suite: { ...suite, input, fuel } });

      const needsTests =
        replay.verdict === "passed" && missionToJudge.review && hasBug(missionToJudge);
      const report = needsTests
        ? await withPartsTested(pool, job, sent as Recording, replay)
        : replay;
      // A replay that fails on another version of the cluster or the mission says nothing about the student.
      if (report.verdict === "failed" && (await isOutdated(sent, mission)))
        return { ...report, verdict: "error", stop: { code: "outdated" }, tests: [] };
      // All missions share the bundle's one test. Stored reports name it after the mission.
      return { ...report, tests: report.tests.map((result) => ({ ...result, id: mission.id })) };
    },
    isCostly: () => true,
  };
}

/** The recording, and all editable files of each folder that is named after a part or its revision. */
function expectedFiles(parts: Parts, folders: readonly string[]): Suite["files"] {
  const filesIn = (folder: string) => {
    const lab = labOfRevision(folder);
    const files = Object.hasOwn(parts, lab) ? parts[lab]!.files : [];
    return files.filter((file) => !file.readonly).map((file) => `${folder}/${file.path}`);
  };
  return [recordingFile, ...folders.flatMap(filesIn)].map((file) => ({ path: file }));
}

/** Undefined for a text that no version of the page has sent. The replay says what is wrong with it. */
function parseRecording(files: SourceFiles): Partial<Recording> | undefined {
  try {
    return (JSON.parse(files[recordingFile] ?? "") as Partial<Recording> | null) ?? undefined;
  } catch {
    return undefined;
  }
}

async function isOutdated(
  sent: Partial<Recording> | undefined,
  mission: Mission,
): Promise<boolean> {
  const kitVersion = await readBuiltFile("kit-version");
  return (
    sent !== undefined &&
    (sent.kitVersion !== kitVersion || sent.missionVersion !== mission.version)
  );
}
