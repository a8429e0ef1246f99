/** The files that the page submits for a mission. */
import { filesToVerify, type Recording } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";

type Sources = Readonly<Record<string, SourceFiles>>;

/** The files of each part that ran, as `<lab>/<file>`. */
export function sourcesOf(recording: Recording, sources: Sources): SourceFiles {
  const switches = recording.inputs.filter((input) => input.type === "switch");
  const labs = new Set([recording, ...switches].flatMap(({ lineup }) => lineup.own));
  return Object.fromEntries(
    [...labs].flatMap((lab) =>
      Object.entries(sources[lab] ?? {}).map(([path, text]) => [`${lab}/${path}`, text]),
    ),
  );
}

export function submissionOf(recording: Recording, sources: Sources): SourceFiles {
  return filesToVerify(recording, sourcesOf(recording, sources));
}
