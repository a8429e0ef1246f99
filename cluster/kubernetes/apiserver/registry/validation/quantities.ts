import { parseQuantity, type Quantity } from "@reconcile/api";
import { messageOf } from "@/lib/contract/message-of";
import type { Field, Rule } from "./field";
import { isQualifiedName } from "./formats";

export type ResourceList = Record<string, string>;

/** Undefined for anything that is not a quantity. */
export function quantityOf(text: string | undefined): Quantity | undefined {
  if (text === undefined) return undefined;
  try {
    return parseQuantity(String(text));
  } catch {
    return undefined;
  }
}

/** Most quantities are written like this, and need no arithmetic. */
const plainlyCanonical = /^[1-9]\d{0,2}(m|Mi|Gi)?$/;

export const canonicalQuantity = (text: string): string => quantityOf(text)?.toString() ?? text;

/** Rounds every amount up to thousandths and writes it in its canonical form: `0.5` becomes `500m`. */
export function canonicalize(list: ResourceList | undefined): void {
  if (!list) return;
  for (const [name, text] of Object.entries(list)) {
    list[name] = plainlyCanonical.test(text)
      ? String(text)
      : (quantityOf(text)?.roundUp(-3).toString() ?? text);
  }
}

/** Reports a quantity that cannot be read or is negative. */
export function checkQuantity(field: Field<string>): Quantity | undefined {
  try {
    const amount = parseQuantity(String(field.value));
    if (amount.sign() < 0) field.invalid("must be greater than or equal to 0");
    return amount;
  } catch (error) {
    field.invalid(messageOf(error));
    return undefined;
  }
}

export const isHugePages = (name: string): boolean => name.startsWith("hugepages-");

const isNative = (name: string): boolean => !name.includes("/") || name.includes("kubernetes.io/");

export const isExtendedResource = (name: string): boolean =>
  !isNative(name) &&
  !name.startsWith("requests.") &&
  isQualifiedName(`requests.${name}`).length === 0;

/** Whether the request may be lower than the limit. */
export const allowsOvercommit = (name: string): boolean => isNative(name) && !isHugePages(name);

const countedResources =
  /^(pods|resourcequotas|services(\.nodeports|\.loadbalancers)?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims)$/;
const measuredResources =
  /^((requests\.|limits\.)?(cpu|memory|ephemeral-storage)|(requests\.)?(storage|hugepages-.*))$/;

export const isResourceName: Rule = (name) => {
  const problems = isQualifiedName(name);
  if (
    problems.length > 0 ||
    name.includes("/") ||
    measuredResources.test(name) ||
    countedResources.test(name)
  )
    return problems;
  return ["must be a standard resource type or fully qualified"];
};

export const isContainerResourceName: Rule = (name) => {
  if (name === "cpu" || name === "memory" || name === "ephemeral-storage") return [];
  const problems = isResourceName(name);
  if (!name.includes("/")) {
    return isHugePages(name)
      ? problems
      : [...problems, "must be a standard resource for containers"];
  }
  return isNative(name) || isExtendedResource(name)
    ? problems
    : [...problems, "doesn't follow extended resource name standard"];
};

/** The amount of a named resource: devices and objects cannot be split. */
export function checkResourceAmount(name: string, field: Field<string>): Quantity | undefined {
  const amount = checkQuantity(field);
  if (
    amount &&
    (countedResources.test(name) || isExtendedResource(name)) &&
    amount.asBigInt(-3) % 1000n !== 0n
  )
    field.invalid("must be an integer");
  return amount;
}
