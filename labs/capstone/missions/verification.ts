/** What the page and the server agree on, so that the server can verify a mission. */
import type { SourceFiles } from "@/lib/contract/report";
import type { Recording } from "../live/recording";

export const recordingFile = "recording.json";

/** The server adds it to a submission before the replay. */
export const missionFile = "mission.json";

/** All missions share one bundle, which has this one test. */
export const replayTest = {
  id: "replay",
  title: { en: "Replay on the server", zh: "在服务器上重放" },
};

/** The longest run that the server replays, in virtual minutes. Each one costs it over a second. */
export const longestReplay = 20;

export const isTooLong = ({ end }: Recording) => !(end <= longestReplay * 60_000);

/** The recording, and as `<lab>/<file>` the files of each part that ran. */
export function submissionOf(
  recording: Recording,
  sources: Readonly<Record<string, SourceFiles>>,
): SourceFiles {
  const switches = recording.inputs.filter((input) => input.type === "switch");
  const labs = new Set([recording, ...switches].flatMap(({ lineup }) => lineup.own));
  return Object.fromEntries([
    [recordingFile, JSON.stringify(recording, undefined, 1)],
    ...[...labs].flatMap((lab) =>
      Object.entries(sources[lab] ?? {}).map(([path, text]) => [`${lab}/${path}`, text]),
    ),
  ]);
}
