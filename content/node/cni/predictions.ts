import { routes } from "@/labs/cni/public/predictions";

/** Sends a packet to another node while only the sender's node has a route, and lists the hops. */
export async function oneRoute(): Promise<string[]> {
  const { request, reply } = await routes.outcome({ routes: 1 });
  return [`request: ${request}`, `reply: ${reply}`];
}
