/** Relates the sites of an inspection to the lines of a file. */
import type { Inspection, Site } from "./inspection";
import type { Position } from "./report";

export type CodeLine = Pick<Position, "file" | "line">;
export type Coverage = Pick<Inspection, "sites" | "totals">;

export interface CountedSite extends Site {
  /** It is unknown if the run has not ended by itself. */
  readonly visits: number | undefined;
}

/** The coverage of one line, as an editor marks it. */
export interface LineCoverage {
  /** The visits of the site that picking the line shows. It is 0 if none of the line ran. */
  readonly visits: number | undefined;
  /** The parts of the line that never ran, as ordered ranges of offsets in it. */
  readonly unreached: readonly (readonly [start: number, end: number])[];
}

function countSites({ sites, totals }: Coverage, file: string): CountedSite[] {
  return sites.flatMap((site, index) =>
    site.file === file ? [{ ...site, visits: totals?.visits[index] }] : [],
  );
}

/** Whether a test used a file. All tests load all files, so one of its functions must have run. */
export function hasRunFile(coverage: Coverage, file: string): boolean {
  const sites = countSites(coverage, file);
  const functions = sites.filter(({ kind }) => kind === "function");
  // A file of constants has no functions.
  return (functions.length > 0 ? functions : sites).some(({ visits }) => visits);
}

/** Whether a test is known to have run the code at a position. */
export function hasRun(coverage: Coverage, at: Position): boolean {
  const isBefore = (edge: Site["end"]): boolean =>
    at.line < edge.line || (at.line === edge.line && at.column < edge.column);
  const around = countSites(coverage, at.file).filter(
    (site) => !isBefore(site) && isBefore(site.end),
  );
  return hasRunFile(coverage, at.file) && around.every(({ visits }) => visits);
}

/** Lists the sites that start on a line or else the innermost one that continues on it. */
export function findSitesOnLine(coverage: Coverage, { file, line }: CodeLine): CountedSite[] {
  const sites = countSites(coverage, file);
  const starting = sites.filter((site) => site.line === line);
  if (starting.length > 0) return starting;
  return sites.filter((site) => site.line < line && line <= site.lastLine).slice(-1);
}

/** Chooses the site that a line shows at first. */
export function chooseSite(sites: readonly CountedSite[]): CountedSite | undefined {
  return sites.find(({ visits }) => visits !== 0) ?? sites[0];
}

/** Describes each line on which a site starts, or which has code that never ran. */
export function coverLines(
  coverage: Coverage,
  file: string,
  text: string,
): Map<number, LineCoverage> {
  const sites = countSites(coverage, file);
  const missed = sites.filter(({ visits }) => visits === 0);
  const lines = new Map<number, LineCoverage>();
  for (const [index, code] of text.split("\n").entries()) {
    const line = index + 1;
    const unreached = findUnreached(missed, line, code);
    const site = chooseSite(sites.filter((each) => each.line === line));
    if (site || unreached.length > 0)
      lines.set(line, { visits: site ? site.visits : 0, unreached });
  }
  return lines;
}

function findUnreached(
  missed: readonly Site[],
  line: number,
  code: string,
): LineCoverage["unreached"] {
  const ranges = missed
    .filter((site) => site.line <= line && line <= site.end.line)
    .map((site): [number, number] => [
      site.line === line ? site.column - 1 : code.search(/\S|$/),
      site.end.line === line ? site.end.column - 1 : code.length,
    ])
    .sort((a, b) => a[0] - b[0] || b[1] - a[1]);
  const outermost: [number, number][] = [];
  for (const [start, end] of ranges) {
    const covered = outermost.at(-1)?.[1] ?? 0;
    if (start >= covered && start < end) outermost.push([start, end]);
  }
  return outermost;
}
