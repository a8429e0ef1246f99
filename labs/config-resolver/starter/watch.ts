import type { Clock } from "@reconcile/api";

/**
 * Stage 6. Polls a file forever, and calls `onChange` when two consecutive reads return the same
 * new contents. `loaded` is what the program started with. `read` returns undefined while the file
 * is missing.
 */
export async function watchFile(
  clock: Clock,
  loaded: string,
  read: () => string | undefined,
  onChange: (text: string) => void,
): Promise<void> {
  throw new Error("not written yet: watchFile");
}
