import { pathToFileURL } from "node:url";

/** An error with only the stack frames that are in the student's folders. */
export function studentStack(error: unknown, folders: readonly string[]): string {
  if (!(error instanceof Error)) return String(error);
  const places = folders.flatMap((folder) => [folder, pathToFileURL(folder).href]);
  const frames = (error.stack ?? "")
    .split("\n")
    .filter((line) => /^\s+at /.test(line) && !line.includes("node_modules"))
    .filter((line) => places.some((place) => line.includes(place)));
  return [String(error), ...frames].join("\n");
}
