import { once } from "node:events";
import { rmSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import net from "node:net";
import { pipeline } from "node:stream";

/** Serves a mirror of an npm registry on a Unix socket, which other network namespaces can open. */
export async function serveMirror(registry: URL, socket: string): Promise<http.Server> {
  const client = registry.protocol === "https:" ? https : http;
  const server = http.createServer((request, response) => {
    const headers = { ...request.headers, host: registry.host };
    client
      .get(registry, { path: request.url, headers }, (upstream) => {
        response.writeHead(upstream.statusCode ?? 502, upstream.headers);
        pipeline(upstream, response, () => {});
      })
      .on("error", () => response.destroy());
  });
  rmSync(socket, { force: true });
  await once(server.listen(socket), "listening");
  return server;
}

/** Makes a local server reachable from containers, and resolves to its port on every address. */
export async function relay(target: net.NetConnectOpts, port = 0): Promise<number> {
  const server = net.createServer((socket) =>
    pipeline(socket, net.connect(target), socket, () => {}),
  );
  await once(server.listen(port, "0.0.0.0").unref(), "listening");
  return (server.address() as net.AddressInfo).port;
}
