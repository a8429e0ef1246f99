import type { Json } from "@/lib/sim";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";

/** A queue as it is drawn: the first flows in it, and how many requests wait in all. */
export interface ShownQueue {
  readonly flows: readonly string[];
  readonly length: number;
}

/** One priority level: its seats, who has them, and who waits. */
export interface ShownLevel {
  /** Absent if there is only one. */
  readonly name?: string;
  readonly limit: number;
  readonly executing: readonly { readonly flow: string; readonly seats: number }[];
  readonly queues: readonly ShownQueue[];
}

/** What became of each flow's requests. */
export interface ShownFlow {
  readonly flow: string;
  readonly served: number;
  readonly rejected: number;
}

export interface ShownServer {
  readonly levels: readonly ShownLevel[];
  readonly flows: readonly ShownFlow[];
}

/** An API server's state, read tolerantly: it is a student's. Undefined if there is none to draw. */
export function serverOf(states: ReadonlyMap<string, Json>): ShownServer | undefined {
  const state = fieldsOf(states.get("apiserver"));
  const levels = objectsOf(state.levels);
  if (levels.length > 0) {
    return {
      levels: levels.map(({ name, limit, executing, waiting }) => ({
        name: String(name),
        limit: count(limit),
        executing: Array.from({ length: count(executing) }, () => ({
          flow: String(name),
          seats: 1,
        })),
        queues: [
          {
            length: count(waiting),
            flows: Array.from({ length: Math.min(10, count(waiting)) }, () => String(name)),
          },
        ],
      })),
      flows: [],
    };
  }
  if (typeof state.limit !== "number") return undefined;
  const served = fieldsOf(state.served);
  const rejected = fieldsOf(state.rejected);
  return {
    levels: [
      {
        limit: state.limit,
        executing: objectsOf(state.executing).map(({ flow, seats }) => ({
          flow: String(flow),
          seats: count(seats),
        })),
        queues: objectsOf(state.queues).map(({ length, flows }) => ({
          length: count(length),
          flows: Array.isArray(flows) ? flows.map(String) : [],
        })),
      },
    ],
    flows: [...new Set([...Object.keys(served), ...Object.keys(rejected)])].map((flow) => ({
      flow,
      served: count(served[flow]),
      rejected: count(rejected[flow]),
    })),
  };
}

function count(value: Json | undefined): number {
  return typeof value === "number" && Number.isFinite(value) ? Math.max(0, value) : 0;
}

/** A flow in one or two characters: `mouse-2` is M2. */
export function initialsOf(flow: string): string {
  return flow.slice(0, 1).toUpperCase() + (/\d$/.exec(flow)?.[0] ?? "");
}
