import path from "node:path";

/** A lab that cannot be published. The message says which and why. */
export class LabError extends Error {}

/** A reference that ran out of fuel or time. The time includes the process's other work. */
export class TooSlowError extends LabError {}

/** @param file the path within the lab's folder */
export function reportMissing(folder: string, file: string): LabError {
  const id = path.basename(folder);
  const advice = file.startsWith("starter/") ? ` Write it, or run: npm run generate -- ${id}` : "";
  return new LabError(`labs/${id}/${file} is missing.${advice}`);
}
