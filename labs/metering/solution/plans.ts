/** Prices are in cents. */
export interface Plan {
  /** The fee for a whole period. */
  readonly fee: number;
  /** The units that the fee covers. */
  readonly included: number;
  /** The price of each extra unit. A plan without one has a hard limit. */
  readonly unitPrice?: number;
}

/** The part of a period that a customer spent on one plan. */
export interface Phase {
  readonly plan: Plan;
  readonly days: number;
}

export interface Invoice {
  readonly fee: number;
  readonly included: number;
  readonly overage: number;
}

/** Returns the invoice for one period. The phases are in order and cover the whole period. */
export function invoice(phases: readonly Phase[], units: number): Invoice {
  const periodDays = phases.reduce((sum, { days }) => sum + days, 0);
  const prorated = (field: "fee" | "included") =>
    phases.reduce((sum, { plan, days }) => sum + plan[field] * days, 0) / periodDays;
  const fee = Math.floor(prorated("fee"));
  const included = Math.ceil(prorated("included"));
  const unitPrice = phases.at(-1)?.plan.unitPrice ?? 0;
  return { fee, included, overage: Math.max(0, units - included) * unitPrice };
}

/** Whether a customer who has used `used` units may perform this operation. */
export function allows(
  plan: Plan,
  used: number,
  operation: "write" | "read" | "export" | "delete",
): boolean {
  return operation !== "write" || plan.unitPrice !== undefined || used < plan.included;
}
