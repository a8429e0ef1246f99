import pLimit from "p-limit";
import { TooSlowError } from "./lab-error";

/**
 * Publishes several labs at once. Their time limit counts the whole process's processor time, so a lab
 * that seems too slow beside the others is published again alone.
 */
export async function publishAll<T>(
  ids: readonly string[],
  publish: (id: string) => Promise<T>,
  concurrency: number,
): Promise<T[]> {
  const overlaps = Math.min(ids.length, concurrency) > 1;
  const published: T[] = [];
  const overdue: string[] = [];
  await pLimit(concurrency).map(ids, async (id) => {
    try {
      published.push(await publish(id));
    } catch (error) {
      if (!overlaps || !(error instanceof TooSlowError)) throw error;
      overdue.push(id);
    }
  });
  for (const id of overdue) published.push(await publish(id));
  return published;
}
