import { AppError, type Process } from "./app";

/**
 * Stage 1. Groups processes into waves. Each process goes in the earliest wave after all of its
 * dependencies.
 */
export function startOrder(processes: readonly Process[]): Process[][] {
  const waiting = new Map<string, Process>();
  for (const process of processes) {
    if (waiting.has(process.name)) throw new AppError("duplicate", [process.name]);
    waiting.set(process.name, process);
  }
  for (const name of processes.flatMap(({ dependsOn = [] }) => dependsOn))
    if (!waiting.has(name)) throw new AppError("unknown-dependency", [name]);

  const waves: Process[][] = [];
  while (waiting.size > 0) {
    const wave = [...waiting.values()].filter(({ dependsOn = [] }) =>
      dependsOn.every((name) => !waiting.has(name)),
    );
    if (wave.length === 0) throw new AppError("cycle", findCycle(waiting));
    for (const { name } of wave) waiting.delete(name);
    waves.push(wave);
  }
  return waves;
}

/**
 * Returns the names in one cycle. Every stuck process waits for another stuck one, so following
 * their dependencies must lead into a cycle.
 */
function findCycle(stuck: ReadonlyMap<string, Process>): string[] {
  const path: string[] = [];
  let [name = ""] = stuck.keys();
  while (!path.includes(name)) {
    path.push(name);
    name = stuck.get(name)?.dependsOn?.find((other) => stuck.has(other)) ?? name;
  }
  return path.slice(path.indexOf(name));
}
