import { formatIssue } from "@/lib/content/issues/issue";
import { loadMissions, type Playable } from "./load";

/** One of the course's missions, for a test. */
export async function playable(id: string): Promise<Playable> {
  const [loaded] = await loadMissions((one) => one === id);
  if (loaded?.ok) return loaded.value;
  throw new Error(loaded?.issues.map(formatIssue).join("\n") ?? `There is no mission "${id}".`);
}
