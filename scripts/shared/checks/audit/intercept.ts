import type { Simulation } from "@/lib/sim";

type Method =
  | "at"
  | "advance"
  | "drive"
  | "inject"
  | "invariant"
  | "link"
  | "partition"
  | "run"
  | "runSync"
  | "spawn";

/** The class is frozen, so the replacement becomes a property of the instance. */
export function intercept<Name extends Method>(
  sim: Simulation,
  name: Name,
  replacement: (original: Simulation[Name], ...args: Parameters<Simulation[Name]>) => unknown,
): void {
  const original = (sim[name] as (...args: unknown[]) => unknown).bind(sim) as Simulation[Name];
  const value = (...args: Parameters<Simulation[Name]>): unknown => replacement(original, ...args);
  Object.defineProperty(sim, name, { value });
}
