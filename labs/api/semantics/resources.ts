// Lists of amounts by resource: component-helpers resource/helpers.go and apiserver pkg/quota/v1/resources.go.
import type { ResourceList } from "../kubernetes/meta";
import { parseQuantity, type Quantity } from "./quantity";

/** Parsed quantities by resource name. */
export type Quantities = { [name: string]: Quantity };

/** Parses a resource list. Throws an Error if an amount is not a valid quantity. */
export function parseResourceList(list: ResourceList | undefined): Quantities {
  const quantities: Record<string, unknown> = { ...list };
  for (const name in quantities) quantities[name] = parseQuantity(quantities[name] as string);
  return quantities as Quantities;
}

/** Formats a resource list. */
export function formatResourceList(quantities: Quantities): ResourceList {
  return Object.fromEntries(
    Object.entries(quantities).map(([name, quantity]) => [name, quantity.toString()]),
  );
}

/** The sum for each resource that either list has. */
export function addQuantities(a: Quantities, b: Quantities): Quantities {
  const sum = { ...a };
  for (const name of Object.keys(b)) {
    const amount = b[name] as Quantity;
    sum[name] = sum[name]?.add(amount) ?? amount;
  }
  return sum;
}

/** The larger amount for each resource that either list has. */
export function maxQuantities(a: Quantities, b: Quantities): Quantities {
  const most = { ...a };
  for (const name of Object.keys(b)) {
    const amount = b[name] as Quantity;
    const other = most[name];
    if (other === undefined || amount.cmp(other) > 0) most[name] = amount;
  }
  return most;
}
