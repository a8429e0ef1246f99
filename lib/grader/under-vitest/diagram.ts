/** Draws a trace as a message diagram for a terminal. Each process is a column, and time runs down. */
import { describeFault, type Fault, type Json, type Trace, type TraceEvent } from "@/lib/sim";

const maxRows = 60;
const maxLabelLength = 80;
const timeWidth = 8;

export function drawDiagram({ processes, events }: Trace): string {
  const width = Math.max(8, ...processes.map((name) => name.length + 3));
  const columnOf = (name: Json | undefined): number => processes.indexOf(String(name)) * width;
  const arrivals = events.filter(({ kind }) => kind === "deliver" || kind === "drop");
  // A message's fate is the first event that delivers or drops it. The key is the id of its send
  // event.
  const fates = new Map(arrivals.toReversed().map((event) => [event.cause, event]));
  const rows = events.flatMap((event) => {
    const fate = fates.get(event.id);
    const label = describe(event, fate);
    if (label === undefined) return [];
    const cells = [...processes.map(() => "│").join(" ".repeat(width - 1))];
    const from = columnOf(event.process);
    if (event.kind === "send") drawArrow(cells, from, columnOf(fieldOf(event, "to")), fate);
    else if (from >= 0) cells[from] = "●";
    const time = String(Math.round(event.time * 10) / 10).padStart(timeWidth);
    return [`${time}  ${cells.join("")}  ${label}`];
  });
  if (rows.length === 0) return "";
  const names = processes.map((name) => name.padEnd(width)).join("");
  const omitted = rows.length > maxRows ? [`… ${rows.length - maxRows} earlier rows`] : [];
  const heading = `${"ms".padStart(timeWidth)}  ${names.trimEnd()}`;
  return [heading, ...omitted, ...rows.slice(-maxRows)].join("\n");
}

function drawArrow(cells: string[], from: number, to: number, fate?: TraceEvent): void {
  const isLost = fate?.kind === "drop";
  if (to < 0 || to === from) return void (cells[from] = isLost ? "✗" : "↺");
  cells.fill("─", Math.min(from, to) + 1, Math.max(from, to));
  cells[from] = to > from ? "├" : "┤";
  cells[to > from ? to - 1 : to + 1] = isLost ? "✗" : to > from ? "▶" : "◀";
}

const fieldOf = ({ detail }: TraceEvent, name: string): Json | undefined =>
  (detail as Record<string, Json> | null)?.[name];

/** @returns undefined for an event that gets no row */
function describe(event: TraceEvent, fate?: TraceEvent): string | undefined {
  const field = (name: string): string => String(fieldOf(event, name) ?? "");
  switch (event.kind) {
    case "send":
      return clip(JSON.stringify(fieldOf(event, "message"))) + describeFate(fate);
    case "fault":
      return `fault: ${describeFault(event.detail as unknown as Fault)}`;
    case "heal":
      return `end of fault: ${describeFault(event.detail as unknown as Fault)}`;
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "duplicate":
      return event.kind;
    case "log":
      return clip(field("message"));
    case "note":
      return clip(field("text"));
    case "violation":
      return `violates "${field("invariant")}": ${field("message")}`;
    case "error":
      return `throws ${field("name")} ${field("message")}`;
    default:
      return undefined;
  }
}

function describeFate(fate: TraceEvent | undefined): string {
  if (!fate) return " (on its way)";
  if (fate.kind === "drop") return ` (lost: ${String(fieldOf(fate, "reason"))})`;
  return ` (arrives at ${Math.round(fate.time * 10) / 10})`;
}

const clip = (text: string): string =>
  text.length > maxLabelLength ? `${text.slice(0, maxLabelLength)}…` : text;
