import { outage, startFleet, zones } from "@/labs/node-health/public/predictions";

/** Runs a node whose clock is ten minutes slow, and lists the values of its Ready condition. */
export async function slowClock(): Promise<string> {
  const { sim, fleet } = await startFleet({ zones: { a: ["n1", "n2"] }, skew: { n1: -600_000 } });
  await sim.advance(300_000);
  const states = [...fleet.changes.map(({ after }) => after), fleet.states.get("n1")!];
  return `Ready: ${[...new Set(states.map(({ ready }) => ready))].join(", ")}`;
}

export async function allCutOff(): Promise<string> {
  return `nodes that lost their pods: ${await outage.outcome({ controller: "kubernetes" })}`;
}

export async function twoOfFive(): Promise<string> {
  return `nodes that lost their pods: ${await zones.outcome({ down: 2 })}`;
}
