/**
 * A mission is a troubleshooting exercise. In an exam, the student gives a diagnosis: they name the
 * cause of the fault, and choose a line of output as evidence. If the mission's patterns do not
 * recognize that line, an instructor can accept it.
 *
 * Each student gets a variant of the mission that prints different names. This file compares lines
 * without those names, so that accepting a line for one student accepts it for all.
 */
import type { MissionResult } from "@/lib/contract/mission-score";
import { createJsonReader, tryReading } from "@/lib/db/json-column";
import { readParameters } from "./json-columns";

export interface AcceptedLine {
  /** The ids of the mission and of the cause that the line shows. */
  readonly mission: string;
  readonly cause: string;
  /** The line as one student chose it. */
  readonly line: string;
  /** The same line without the parts that differ between students. */
  readonly shape: string;
}

export const readAcceptedLines = createJsonReader<AcceptedLine[]>("Exam.acceptedLines");

interface DrawnMission {
  readonly id: string;
  readonly source: string;
  readonly parameters: string;
}

/** Kubernetes generates the suffixes of names from these characters. */
const generatedSuffix = /(-[bcdfghjklmnpqrstvwxz2456789]{5,10})+(?![a-z0-9])/g;
/** A table row of at least three columns that ends with an age, such as `5m12s`. */
const trailingAge = /^(\S+ \S+ .*?)\b(\d+[ydhms])+$/;
/** Only values that look like a name are replaced, because a number can be in a line by chance. */
const resourceName = /^[a-z][a-z0-9-]{2,}$/;

const normalizeSpaces = (line: string): string => line.trim().replace(/\s+/g, " ");

/**
 * Replaces the parts of a line that differ between students with placeholders: the names in the
 * student's variant, the suffixes that Kubernetes generates, and the age at the end of a table row.
 */
function shapeOf(line: string, draw: DrawnMission): string {
  const parameters = tryReading(`draw ${draw.id}`, () => readParameters(draw.parameters));
  const names = Object.entries(parameters ?? {})
    .map(([parameter, value]) => ({ parameter, name: String(value) }))
    .filter(({ name }) => resourceName.test(name));
  // Longer names go first, because `web` is also a part of `web-cache`.
  names.sort((a, b) => b.name.length - a.name.length);
  let shape = normalizeSpaces(line);
  for (const { parameter, name } of names) {
    // A name matches only as a whole word, and not inside a placeholder from an earlier round.
    const wholeName = new RegExp(`(?<![\\w{])${name}(?![\\w}])`, "g");
    shape = shape.replace(wholeName, `{${parameter}}`);
  }
  return shape.replace(generatedSuffix, "-*").replace(trailingAge, "$1*");
}

/**
 * The line of a diagnosis that names the right cause, if the mission did not recognize that line.
 */
export function findUnrecognizedLine(
  draw: DrawnMission,
  diagnosis: MissionResult["diagnosis"],
): AcceptedLine | undefined {
  // This verdict means that the cause is right, but the mission's patterns do not match the line.
  if (diagnosis?.verdict !== "unsupported") return undefined;
  const { cause, line } = diagnosis;
  if (!cause || !line?.trim()) return undefined;
  return { mission: draw.source, cause, line, shape: shapeOf(line, draw) };
}

export const isSameLine = (a: AcceptedLine, b: AcceptedLine): boolean =>
  a.mission === b.mission &&
  a.cause === b.cause &&
  (a.shape === b.shape || normalizeSpaces(a.line) === normalizeSpaces(b.line));

/**
 * Changes the verdict to "shown" (the evidence shows the cause) if an instructor has accepted the
 * student's line. A line that was printed after the student's fix never counts as evidence.
 */
export function withAcceptedLines(
  result: MissionResult,
  draw: DrawnMission,
  accepted: readonly AcceptedLine[],
): MissionResult {
  if (result.diagnosis?.isBeforeFix === false) return result;
  const chosen = findUnrecognizedLine(draw, result.diagnosis);
  if (!chosen || !accepted.some((each) => isSameLine(each, chosen))) return result;
  return { ...result, diagnosis: { ...result.diagnosis, verdict: "shown" } };
}
