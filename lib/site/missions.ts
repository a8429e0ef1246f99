import { readFile } from "node:fs/promises";
import path from "node:path";
import { limits } from "@/lib/auth/rate-limit";
import { missionLab, missionsFor, recordingFile } from "@/labs/capstone/view/missions";
import { projectRoot } from "@/lib/config/root";
import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import type { SubmittableLab } from "@/lib/progress/submissions";

/** Twenty virtual minutes of the references cost 15,000 if the cluster is mostly at rest. */
const fuel = { reference: 15_000, limit: 60_000 };
/** The references of all parts are 184 files and half a megabyte. */
const fileLimits = { bytes: 1_000_000, files: 300 };

const built = (name: string) =>
  readFile(path.join(/* turbopackIgnore: true */ projectRoot(), "build/cluster", name), "utf8");

/** The mission that is submitted under this lab id. */
export const missionOf = (lab: string) => missionsFor(1).find(({ id }) => missionLab(id) === lab);

/** A mission of the capstone, as the lab that the grader takes it for. Undefined for any other id. */
export async function findMission(lab: string): Promise<LabManifest | undefined> {
  const mission = missionOf(lab);
  if (!mission) return undefined;
  const [version, labs] = await Promise.all([built("replay-version"), built("labs.json")]);
  const parts = JSON.parse(labs) as NonNullable<LabManifest["parts"]>;
  const { id, title, story } = mission;
  const files = Object.entries(parts).flatMap(([name, part]) =>
    part.files.filter((file) => !file.readonly).map((file) => ({ path: `${name}/${file.path}` })),
  );
  return {
    id: lab,
    version,
    title,
    summary: story,
    parts,
    files: [{ path: recordingFile }, ...files],
    groups: [{ id: "replay", title: { en: "Replay on the server", zh: "在服务器上重放" } }],
    tests: [{ id, group: "replay", title, hidden: false }],
    startsAt: id,
    fuel,
    limits: { memoryMb: 112 },
    bundles: { visible: "", full: "replay.js" },
    stages: {},
    minutes: 0,
    points: 0,
    buildsOn: [],
    starter: {},
    translated: { zh: {} },
    api: [],
  };
}

function isFromAnotherKit(recording: string, version: string): boolean {
  try {
    return (JSON.parse(recording) as { kitVersion?: unknown }).kitVersion !== version;
  } catch {
    // No version of the page has sent this.
    return false;
  }
}

/** A replay that fails on another version of the cluster than it was recorded on says nothing about the student. */
export async function excuseIfOutdated(report: Report, files: SourceFiles): Promise<Report> {
  if (report.verdict !== "failed") return report;
  if (!isFromAnotherKit(files[recordingFile] ?? "", await built("kit-version"))) return report;
  return { ...report, verdict: "error", stop: { code: "outdated" }, tests: [] };
}

/** A mission needs its recording, and the files of only those parts that were sent. */
export function withPartsSent(mission: LabManifest, sent: SourceFiles): SubmittableLab {
  const folderOf = (file: string) => file.split("/")[0];
  const wanted = new Set([recordingFile, ...Object.keys(sent)].map(folderOf));
  const files = mission.files.filter((file) => wanted.has(folderOf(file.path)));
  return { ...mission, files, fileLimits, rateLimit: limits.missionDay };
}
