import { attributeOf, type Demand, type Device } from "./objects";

interface Choice {
  readonly demand: Demand;
  readonly device: Device;
}

function satisfiesConstraints(chosen: readonly Choice[], { demand, device }: Choice): boolean {
  return demand.constraints.every((constraint) => {
    const value = attributeOf(device, constraint.matchAttribute);
    // The earlier choices all have the same value, so comparing with one of them is enough.
    const earlier = chosen.find((one) => one.demand.constraints.includes(constraint));
    if (value === undefined) return false;
    return !earlier || attributeOf(earlier.device, constraint.matchAttribute) === value;
  });
}

/** Returns the devices for each demand, in the demands' order, or undefined if no choice satisfies all. */
export function search(
  free: readonly Device[],
  demands: readonly Demand[],
): Device[][] | undefined {
  const slots = demands.flatMap((demand) => Array<Demand>(demand.count).fill(demand));

  // A depth-first search, like allocateOne in k8s.io/dynamic-resource-allocation/structured.
  function extend(chosen: readonly Choice[]): readonly Choice[] | undefined {
    const [demand, last] = [slots[chosen.length], chosen.at(-1)];
    if (!demand) return chosen;
    // A demand takes its devices in the list's order, so that no set is tried twice.
    const start = last?.demand === demand ? free.indexOf(last.device) + 1 : 0;
    for (const device of free.slice(start)) {
      if (chosen.some((one) => one.device === device) || !demand.accepts(device)) continue;
      const choice = { demand, device };
      const complete = satisfiesConstraints(chosen, choice) && extend([...chosen, choice]);
      if (complete) return complete;
    }
    return undefined;
  }

  const all = extend([]);
  if (!all) return undefined;
  return demands.map((demand) =>
    all.filter((one) => one.demand === demand).map(({ device }) => device),
  );
}
