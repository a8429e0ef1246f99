import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { freePort } from "./free-port";

/** Takes a port in another process, which keeps running until `end` is called. */
async function takenElsewhere(): Promise<{ port: number; end: () => Promise<unknown> }> {
  const module = JSON.stringify(new URL("free-port.ts", import.meta.url));
  const script = `const { freePort } = await import(${module});
    process.send(await freePort());
    process.on("message", () => {});`;
  const child = spawn(process.execPath, ["--import", "tsx", "--input-type=module", "-e", script], {
    stdio: ["ignore", "ignore", "inherit", "ipc"],
  });
  const exited = once(child, "exit");
  const [port] = (await once(child, "message")) as [number];
  return { port, end: () => (child.kill(), exited) };
}

it("never returns a port twice, in any process, although nobody has bound it yet", async () => {
  const ports = await Promise.all([freePort(), freePort()]);
  const other = await takenElsewhere();
  ports.push(other.port, await freePort());
  await other.end();
  expect(new Set(ports).size).toBe(4);
});

it("skips a port whose server has outlived the process that took it", async () => {
  const other = await takenElsewhere();
  const server = createServer().listen(other.port, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  await other.end();
  expect(await freePort()).not.toBe(other.port);
});

it("stays below the ports that a kernel hands out by itself", async () => {
  // gVisor's range starts lowest. Linux starts at 32768, and macOS and Windows at 49152.
  expect(await freePort()).toBeLessThan(16_000);
});
