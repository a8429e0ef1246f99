import { setTimeout } from "node:timers/promises";
import { startApiServer } from "@/scripts/shared/control-plane/api-server";
import type { Player } from "./player";
import { realClients } from "./real-clients";

/** In real ms. Only a condition that will never hold takes this long, even on a busy machine. */
const patience = 120_000;

/** A real control plane without nodes, and real kubectl. */
export async function startRealCluster(): Promise<Player & { stop(): Promise<void> }> {
  const server = await startApiServer({ controllers: true });
  return {
    ...realClients(server),
    stop: server.stop,
    async waitUntil(isDone) {
      const deadline = Date.now() + patience;
      for (let pause = 50; !(await isDone()); pause = Math.min(2 * pause, 2_000)) {
        if (Date.now() > deadline) return false;
        await setTimeout(pause);
      }
      return true;
    },
  };
}
