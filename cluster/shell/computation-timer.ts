import type { Clock } from "@reconcile/api";

/** Turns a shell's computation into virtual time. Without that, an endless loop would stop the simulation's clock. */
export interface ComputationTimer {
  /** Counts computation, in the units of `Call.spend`. */
  charge(units: number): void;
  /** How long to wait before the next command, in ms. */
  beforeCommand(): number;
  /** How long to wait after a round of a `while` loop that took `elapsed` ms. Undefined if the next one starts at once. */
  afterRound(elapsed: number): number | undefined;
}

/** At this rate, a shell that computes for a whole mission uses a fraction of the replay's fuel. */
const unitsPerMs = 10;

/** Converts what exceeds a free allowance into waits. Commands that run at the same time share one processor, so they wait in turn. */
function createWorkMeter(
  clock: Clock,
  allowance: number,
): Pick<ComputationTimer, "charge"> & { pay(): number } {
  let units = -allowance;
  let busyUntil = 0;
  return {
    charge: (more) => void (units += more),
    pay() {
      const ms = Math.max(0, Math.floor(units / unitsPerMs / 10) * 10);
      units -= ms * unitsPerMs;
      busyUntil = Math.max(busyUntil, clock.now()) + ms;
      return busyUntil - clock.now();
    },
  };
}

/** In a container, a command takes 1 ms, and a round of a loop at least 100 ms. */
export function containerPace(clock: Clock): ComputationTimer {
  const { charge, pay } = createWorkMeter(clock, 20_000);
  return {
    charge,
    beforeCommand: () => 1 + pay(),
    afterRound: (elapsed) => Math.max(0, 100 - elapsed),
  };
}

/** In the terminal, a command line takes no time until it has run about 4,000 commands, or sent requests in 50 rounds of a loop. */
export function terminalPace(clock: Clock): ComputationTimer {
  const { charge, pay } = createWorkMeter(clock, 400_000);
  let rounds = 0;
  return {
    charge,
    beforeCommand() {
      charge(100);
      return pay();
    },
    afterRound: (elapsed) =>
      elapsed > 0 && elapsed < 500 && ++rounds > 50 ? 500 - elapsed : undefined,
  };
}
