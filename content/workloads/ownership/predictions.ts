import { expectations } from "@/labs/ownership/public/predictions";

/** The syncs of a ReplicaSet controller without expectations, whose pod events arrive one at a time. */
export function createWithoutExpectations(): Promise<string[]> {
  return expectations.outcome({ expects: false });
}
