/** The items that the account has refused in this page. Every page of an account loads this file, to show a notice. */
import { Store } from "@/lib/browser/store";

/** `rejected` is any other refusal, such as by a proxy with a lower limit. */
export type Refusal = "account-full" | "too-large" | "rejected";

export type Refusals = readonly (readonly [key: string, refusal: Refusal])[];

class RefusedItems extends Store<Refusals> {
  publish(refusals: Refusals): void {
    if (String(refusals) !== String(this.state())) this.setState(refusals);
  }
}

export const noRefusals: Refusals = [];
export const refusedItems = new RefusedItems(noRefusals);
