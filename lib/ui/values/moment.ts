import type { Moment } from "@/lib/contract/inspection";

/** Prints the virtual time and the process, as far as the test has them. */
export function formatMoment({ virtualMs, process }: Moment): string {
  if (virtualMs === undefined) return "";
  const time = `${virtualMs.toLocaleString("en", { maximumFractionDigits: 1 })} ms`;
  return process ? `${time} · ${process}` : time;
}
