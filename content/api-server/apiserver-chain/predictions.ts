import { timeout } from "@/labs/handler-chain/public/predictions";

/** Creates a pod with a generated name, retries after the 504, and lists the pods that exist. */
export async function retryAfterTimeout(): Promise<string[]> {
  const { statuses, pods } = await timeout.outcome({ name: "generated" });
  return [`responses: ${statuses.join(", ")}`, `pods: ${pods.length} (${pods.join(", ")})`];
}
