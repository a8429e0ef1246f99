import { isAlreadyExists } from "@reconcile/api";

/** The settings that a pod of the payroll Job reads from its environment. */
export interface Environment {
  readonly podName: string;
  readonly jobName: string;
  /** The month to pay wages for, such as "2026-03". */
  readonly month: string;
}

export interface Wage {
  readonly account: string;
  readonly amount: number;
}

export interface Transfer extends Wage {
  /** Any text that the sender chooses. */
  readonly id: string;
}

/** A system outside the cluster. Either call can fail, before or after it takes effect. */
export interface Bank {
  /** Sends the money. Rejects with an AlreadyExists error if a transfer with this id was made. */
  transfer(transfer: Transfer): Promise<void>;
  /** All transfers so far. */
  statement(): Promise<Transfer[]>;
}

/** The program in the pod. The pod succeeds if it resolves, and fails if it rejects. */
export async function payWages(
  env: Environment,
  wages: readonly Wage[],
  bank: Bank,
): Promise<void> {
  for (const wage of wages) {
    // The id identifies the payment, not the attempt, so a retry sends the same id and the bank
    // rejects the duplicate.
    const id = `${env.month}/${wage.account}`;
    try {
      await bank.transfer({ id, ...wage });
    } catch (error) {
      if (!isAlreadyExists(error)) throw error;
    }
  }
}
