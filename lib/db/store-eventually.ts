import { ignoreFullDisk } from "./outage";

const retryMs = 10_000;
/** The keys of the writes that wait for room on the disk. */
const waiting = new Set<string>();

/**
 * Stores a fact that holds even if the disk is full, such as that somebody has read something or
 * has signed out. This process repeats the write until there is room.
 * @param key identifies the fact. Only its first write is kept
 */
export async function storeEventually(key: string, write: () => Promise<unknown>): Promise<void> {
  if (waiting.has(key)) return;

  const retry = () => {
    waiting.delete(key);
    storeEventually(key, write).catch((error: unknown) =>
      console.error(`Could not store ${key}:`, error),
    );
  };
  await write().catch((error: unknown) => {
    ignoreFullDisk(error);
    waiting.add(key);
    setTimeout(retry, retryMs).unref();
  });
}
