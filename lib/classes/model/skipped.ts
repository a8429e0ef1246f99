import type { Text } from "@/lib/contract/text";

/** The result of an action on many students or assignments. Its form shows the list. */
export interface WithSkipped {
  /** One line for each group that the action has left unchanged, with the reason. */
  readonly skipped: readonly Text[];
}
