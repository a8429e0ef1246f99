import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { RoundTripper } from "@reconcile/api";
import type { LiveOptions } from "@/cluster/live/live-cluster";
import { Session } from "@/cluster/session/session";
import { Shell } from "@/cluster/tools/terminal/shell";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { openLocalPort } from "@/cluster/local-port/server";
import type { Player } from "./player";
import { realClients } from "./real-clients";

/** In virtual ms. */
const patience = 120_000;

/** Our cluster, without nodes or a default StorageClass like the real one. Virtual time passes only while somebody waits for something. */
async function boot(options: Pick<LiveOptions, "causes" | "tracesMessages"> = {}) {
  const kit = readClusterBundle();
  const session = new Session({ kit, drain, nodes: 0, defaultStorageClass: false, ...options });
  await session.tick(0);
  // The real cluster has no cloud provider. Ours would delete the nodes that a case creates, within five seconds.
  await session.play(["fault stop cloud-controller-manager"]);
  const { live } = session;
  let waiting = 0;
  let isRunning = false;

  async function runClock(): Promise<void> {
    for (isRunning = true; waiting > 0; await drain()) await live.sim.advance(20);
    isRunning = false;
  }

  function drive<T>(promise: Promise<T>): Promise<T> {
    waiting++;
    if (!isRunning) void runClock();
    return promise.finally(() => waiting--);
  }

  async function waitUntil(isDone: () => Promise<boolean>): Promise<boolean> {
    const deadline = live.sim.now + patience;
    for (let pause = 100; !(await isDone()); pause *= 2) {
      if (live.sim.now > deadline) return false;
      await drive(live.sim.clock.sleep(pause));
    }
    return true;
  }

  return { kit, live, drive, waitUntil };
}

export async function withPageKubectl(): Promise<Player> {
  const { live, drive, waitUntil } = await boot();
  const shell = new Shell(live, "en");
  return {
    waitUntil,
    async roundTrip(request) {
      const { body, ...response } = await drive(live.roundTrip(request));
      if (typeof body === "string") return { ...response, body };
      let text = "";
      for (let chunk; (chunk = await drive(body.read())) !== undefined;) text += chunk;
      return { ...response, body: text };
    },
    async kubectl(line, files) {
      shell.files.clear();
      for (const [name, text] of Object.entries(files)) shell.files.set(name, text);
      let output = "";
      const error = await drive(shell.run(`kubectl ${line}`, (text) => (output += text)));
      return error === undefined ? { output } : { fails: true, output: output + error };
    },
  };
}

export async function withRealKubectl(): Promise<Player & { stop(): void }> {
  const { kit, live, drive, waitUntil } = await boot({ causes: false, tracesMessages: false });
  const roundTrip: RoundTripper = async (request) => {
    const { body, ...response } = await drive(live.roundTrip(request));
    if (typeof body === "string") return { ...response, body };
    return { ...response, body: { read: () => drive(body.read()), close: () => body.close() } };
  };
  const localPort = await openLocalPort(roundTrip, kit.schemas, 0);
  const home = mkdtempSync(path.join(tmpdir(), "reconcile-kubectl-"));
  writeFileSync(path.join(home, "kubeconfig"), localPort.kubeconfig);
  return {
    ...realClients({ url: localPort.url, home }),
    waitUntil,
    stop() {
      localPort.close();
      rmSync(home, { recursive: true });
    },
  };
}
