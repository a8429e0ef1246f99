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
  throw new Error("not written yet: invoice");
}

/** Whether a customer who has used `used` units may perform this operation. */
export function allows(
  plan: Plan,
  used: number,
  operation: "write" | "read" | "export" | "delete",
): boolean {
  throw new Error("not written yet: allows");
}
