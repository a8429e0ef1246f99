/** Kubeconfigs that kubectl accepts, against a server of this test that answers with the credentials it got. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, afterEach, describe, expect, it, vi } from "vitest";
import { explain } from "./explain";
import { chooseConnection, type Connection } from "./kubeconfig";
import { nodeTransport } from "./transport";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-transport-"));
const inFolder = (name: string) => path.join(folder, name);
const server = createServer(({ url, headers }, response) => {
  response.writeHead(url === "/revoked" ? 401 : 200, { connection: "close" });
  response.end(headers.authorization ?? "anonymous");
});
await once(server.listen(0, "127.0.0.1"), "listening");
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
afterEach(() => vi.unstubAllEnvs());
afterAll(() => {
  server.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

function connect(user?: object, address = url, encoding: BufferEncoding = "utf8"): Connection {
  const config = JSON.stringify({
    clusters: [{ name: "a", cluster: { server: address } }],
    users: user && [{ name: "me", user }],
    contexts: [{ name: "a", context: { cluster: "a", user: user && "me" } }],
  });
  writeFileSync(inFolder("config"), `\ufeff${config}`, encoding);
  return chooseConnection({ kubeconfig: inFolder("config"), allowRemote: "a" });
}

async function seenBy(connection: Connection, at = "/version"): Promise<unknown> {
  return (await nodeTransport(connection)({ method: "GET", url: at, headers: {} })).body;
}

it("reaches kubectl proxy, which has no TLS and no user", async () => {
  expect(await seenBy(connect())).toBe("anonymous");
});

it("reads a kubeconfig that Windows PowerShell wrote", async () => {
  expect(await seenBy(connect({ token: "plum" }, url, "utf16le"))).toBe("Bearer plum");
});

it("reads tokenFile from the kubeconfig's folder, and again when it changes", async () => {
  const connection = connect({ tokenFile: "token" });
  for (const token of ["first", "second"]) {
    writeFileSync(inFolder("token"), `${token}\n`);
    expect(await seenBy(connection)).toBe(`Bearer ${token}`);
  }
});

it("uses the environment's proxy for a remote server only", async () => {
  for (const [name, value] of Object.entries({ http_proxy: url, NO_PROXY: "", no_proxy: "" }))
    vi.stubEnv(name, value);
  expect(connect().config.getCurrentCluster()?.proxyUrl).toBeUndefined();
  const remote = connect({ token: "plum" }, "http://cluster.invalid");
  expect(remote.config.getCurrentCluster()?.proxyUrl).toBe(`${url}/`);
  // The server is also the proxy, and answers inside the tunnel itself.
  server.once("connect", (_request, socket) => {
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    server.emit("connection", socket);
  });
  expect(await seenBy(remote)).toBe("Bearer plum");
});

it("names a proxy that fails, without its password", async () => {
  const env = { http_proxy: url.replace("//", "//ada:hush@"), NO_PROXY: "", no_proxy: "" };
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  const remote = connect({ token: "plum" }, "http://cluster.invalid");
  expect(remote.config.getCurrentCluster()?.proxyUrl).toContain("127.0.0.1");
  server.once("connect", (_request, socket) => socket.end("HTTP/1.1 502 Bad Gateway\r\n\r\n"));
  const advice = explain(await seenBy(remote).catch((error: unknown) => error), remote)?.en;
  expect(advice).toContain(`through the proxy ${url}:`);
  expect(advice).not.toContain("hush");
});

describe.skipIf(process.platform === "win32")("a credential plugin", () => {
  const apiVersion = "client.authentication.k8s.io/v1";

  function plugin(script: string, fields: object = {}): Connection {
    writeFileSync(inFolder("runs"), "");
    writeFileSync(inFolder("plugin"), `#!/bin/sh\n${script}`, { mode: 0o755 });
    const env = [{ name: "RUNS", value: inFolder("runs") }];
    return connect({ exec: { apiVersion, command: "./plugin", env, ...fields } });
  }

  /** Its token is the number of its runs. */
  const counting = (more = "") =>
    `echo "$KUBERNETES_EXEC_INFO" >> "$RUNS"; printf '{"status":{"token":"%d"${more}}}' $(wc -l < "$RUNS")`;

  it("runs once for many requests, and again after a 401", async () => {
    const connection = plugin(counting(), { interactiveMode: "Never", provideClusterInfo: true });
    const first = await Promise.all([seenBy(connection), seenBy(connection)]);
    expect([...first, await seenBy(connection, "/revoked")]).toEqual(Array(3).fill("Bearer 1"));
    expect(JSON.parse(readFileSync(inFolder("runs"), "utf8"))).toMatchObject({
      apiVersion,
      spec: { interactive: false, cluster: { server: url } },
    });
    expect(await seenBy(connection)).toBe("Bearer 2");
  });

  it("runs again when its token has expired", async () => {
    const connection = plugin(counting(',"expirationTimestamp":"2020-01-01T00:00:00Z"'));
    expect([await seenBy(connection), await seenBy(connection)]).toEqual(["Bearer 1", "Bearer 2"]);
  });

  it.each([
    ["exit 3", {}, /^\.\/plugin ended with exit code 3$/],
    ["echo hush", {}, /^\.\/plugin printed no ExecCredential(?!.*hush)/],
    ["", { command: "./absent", installHint: "Install it." }, /ENOENT\nInstall it\.$/],
  ])("that fails is explained: %s %j", async (script, fields, reason) => {
    await expect(seenBy(plugin(script, fields))).rejects.toThrow(reason);
  });

  it("shows its prompt", async () => {
    const module = JSON.stringify(path.join(import.meta.dirname, "credentials.ts"));
    const exec = {
      command: "sh",
      args: ["-c", `echo Enter ABCD >&2; echo '{"status":{"token":"a"}}'`],
    };
    const script = `const { pluginSource } = await import(${module}); await pluginSource(${JSON.stringify(exec)}, ".", {}).get();`;
    const node = ["--import=tsx", "--input-type=module", "--eval", script];
    expect((await promisify(execFile)(process.execPath, node)).stderr).toContain("Enter ABCD");
  });
});
