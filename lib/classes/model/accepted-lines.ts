/**
 * In an exam, a student names a mission's cause and chooses a line of output as evidence. If the
 * mission's patterns do not recognize that line, an instructor can accept it. This file compares
 * such lines across students, whose variants print different names.
 */
import type { MissionResult } from "@/lib/contract/mission-score";
import { createJsonReader } from "@/lib/db/json-column";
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
  readonly source: string;
  readonly parameters: string;
}

/** Kubernetes generates the suffixes of names from these characters. */
const generatedSuffix = /(-[bcdfghjklmnpqrstvwxz2456789]{5,10})+(?![a-z0-9])/g;
const trailingAge = /^(\S+ \S+ .*?)\b(\d+[ydhms])+$/;

const normalizeSpaces = (line: string): string => line.trim().replace(/\s+/g, " ");

/** Replaces the names that the student's seed picked, generated suffixes and a row's age. */
function shapeOf(line: string, parameters: string): string {
  const names = Object.entries(readParameters(parameters)).filter(([, value]) =>
    /^[a-z][a-z0-9-]{2,}$/.test(String(value)),
  );
  let shape = normalizeSpaces(line);
  for (const [name, value] of names.sort((a, b) => String(b[1]).length - String(a[1]).length))
    shape = shape.replace(new RegExp(`(?<![\\w{])${String(value)}(?![\\w}])`, "g"), `{${name}}`);
  return shape.replace(generatedSuffix, "-*").replace(trailingAge, "$1*");
}

/** The line of a diagnosis that names the right cause, if the mission did not recognize that line. */
export function findUnrecognizedLine(
  { source, parameters }: DrawnMission,
  diagnosis: MissionResult["diagnosis"],
): AcceptedLine | undefined {
  if (diagnosis?.verdict !== "unsupported" || !diagnosis.cause || !diagnosis.line?.trim())
    return undefined;
  const { cause, line } = diagnosis;
  return { mission: source, cause, line, shape: shapeOf(line, parameters) };
}

export const isSameLine = (a: AcceptedLine, b: AcceptedLine): boolean =>
  a.mission === b.mission &&
  a.cause === b.cause &&
  (a.shape === b.shape || normalizeSpaces(a.line) === normalizeSpaces(b.line));

/** The result with the accepted lines as evidence. Such a line must still be from before the fix. */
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
