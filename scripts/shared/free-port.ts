import { once } from "node:events";
import { createServer, type Server } from "node:net";

/**
 * The kernel gives outgoing connections, and servers that ask for port 0, a port from its
 * ephemeral range. By default, that range starts at 16000 or higher on every system, so these
 * ports and their locks lie below it.
 */
const firstPort = 11_000;
const portCount = 2_000;

/**
 * A port of the loopback address, for a server that has to know its port before it starts. Any
 * other server should listen on port 0.
 *
 * Nobody listens on the port, and no other call returns it, in any process, until this process
 * ends. So a server can bind it much later, and bind it again after a restart. The lock is a socket
 * on a second port, because the kernel releases that however the process ends.
 */
export async function freePort(): Promise<number> {
  for (let port = firstPort; port < firstPort + portCount; port++) {
    const lock = await listenIfFree(port + portCount);
    if (!lock) continue;
    // An unrelated program may listen here, or a server that has outlived its test.
    const probe = await listenIfFree(port);
    await once((probe ?? lock).close(), "close");
    if (probe) return port;
  }
  throw new Error(`All ports from ${firstPort} to ${firstPort + portCount - 1} are in use.`);
}

async function listenIfFree(port: number): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy()).unref();
  try {
    await once(server.listen(port, "127.0.0.1"), "listening");
    return server;
  } catch (error) {
    // Windows answers EACCES for a port that it has set aside.
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EADDRINUSE" || code === "EACCES") return undefined;
    throw error;
  }
}
