import type { Json } from "@/lib/sim";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";

/** A candidate as its trace shows it. Times are true ones, in virtual ms. */
export interface ShownCandidate {
  readonly name: string;
  /** Whether it does the work of a leader. */
  readonly acting: boolean;
  /** How much its clock is ahead, in ms, and how fast it runs: 1 is right. */
  readonly ahead: number;
  readonly rate: number;
  /** What it knows of the lease; absent if it has not seen one. */
  readonly lease?: { readonly holder: string; readonly seen: number; readonly expires: number };
}

/** The candidates in the states of a trace, in the order of their names. */
export function candidatesOf(states: ReadonlyMap<string, Json>): ShownCandidate[] {
  return [...states]
    .flatMap(([, state]) => {
      const { candidate, acting, ahead, rate, holder, seen, expires } = fieldsOf(state);
      if (typeof candidate !== "string") return [];
      const lease =
        typeof seen === "number" && typeof expires === "number"
          ? { lease: { holder: String(holder), seen, expires } }
          : {};
      return [
        {
          name: candidate,
          acting: acting === true,
          ahead: Number(ahead),
          rate: Number(rate),
          ...lease,
        },
      ];
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * Who holds the stored lease: `""` if nobody does, null if there is no lease, and undefined if the
 * trace does not say. The API server shows the lease, or else the candidate whose lock is in memory.
 */
export function holderOf(states: ReadonlyMap<string, Json>): string | null | undefined {
  const stored = [...states.values()].map(fieldsOf).find((state) => "shows" in state)?.shows;
  if (stored === undefined || stored === null) return stored;
  return String(fieldsOf(stored).holderIdentity ?? "");
}
