import { mkdtempSync, rmSync } from "node:fs";
import http, { type RequestListener } from "node:http";
import https from "node:https";
import { tmpdir } from "node:os";
import path from "node:path";
import { execFile } from "node:child_process";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { commandsProtocol } from "@/lib/config/student-package";
import { version } from "@/package.json";
import { opensslMissing, privateCa } from "@/tests/helpers/certificates";
import { serve, startProxy } from "@/tests/helpers/proxy";
import { freePort } from "../free-port";
import { root } from "../../launcher/root.mjs";
import { ask } from "./site";

beforeEach(() => {
  for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) vi.stubEnv(name, "");
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.useRealTimers();
});

const echo: RequestListener = async (request, response) =>
  response.end(JSON.stringify({ sent: await text(request), as: request.headers.authorization }));
const answering = async (listener: RequestListener) =>
  `http://${await serve(http.createServer(listener))}`;
const outcome = (site: string, body?: object) =>
  ask({ site, token: "t" }, "/api/progress", { body }).catch((error: Error) => error.message);

it("goes through the proxy, and explains its refusals without printing the password", async () => {
  const site = await answering(echo);
  const { address, seen } = await startProxy(site);
  vi.stubEnv("http_proxy", `http://ada:p%40ss@${address}`);
  expect(await outcome(site, { a: "调和" })).toEqual({ sent: '{"a":"调和"}', as: "Bearer t" });
  expect(seen).toEqual([`POST ${site}/api/progress`]);

  vi.stubEnv("http_proxy", `http://ada:wrong@${address}`);
  expect(await outcome(site)).toContain(
    `The proxy http://${address} requires a user name and password`,
  );
  const nobody = `127.0.0.1:${await freePort()}`;
  vi.stubEnv("http_proxy", `http://ada:secret@${nobody}`);
  expect(await outcome(site)).toMatch(
    new RegExp(`ECONNREFUSED.*\n.*proxy http://${nobody}.*NO_PROXY`),
  );
  vi.stubEnv("http_proxy", "http://ada:se#cret@proxy");
  expect(await outcome(site)).toMatch(/^http_proxy is not a valid proxy URL/);
  vi.stubEnv("no_proxy", "127.0.0.1");
  expect(await outcome(site)).toMatchObject({ as: "Bearer t" });
});

it("states the release of the commands", async () => {
  const site = await answering((request, response) =>
    response.end(JSON.stringify(request.headers)),
  );
  expect(await outcome(site)).toMatchObject({
    "user-agent": `reconcile/${version} protocol/${commandsProtocol}`,
  });
});

it("says what to do when the site does not answer as it should", async () => {
  expect(await outcome(`http://127.0.0.1:${await freePort()}`)).toMatch(
    /ECONNREFUSED.*\nCheck the address and its port/,
  );
  expect(await outcome((await answering(echo)).replace("http:", "https:"))).toContain(
    "Try it with http://",
  );
  const status = async (code: number, headers = {}) =>
    outcome(
      await answering((_request, response) => response.writeHead(code, headers).end("<html>")),
    );
  expect(await status(308, { location: "https://learn.example.org/api/progress" })).toContain(
    "redirects to https://learn.example.org.",
  );
  expect(await status(413)).toContain("client_max_body_size");
  expect(await status(502)).toMatch(/HTTP 502.*\nThe site may be restarting/);
  const cutOff = await answering((request, response) =>
    response.write("{", () => request.socket.destroy()),
  );
  expect(await outcome(cutOff)).toMatch(/ECONNRESET.*\nCheck your connection/);

  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const silent = await answering(() => void vi.runOnlyPendingTimers());
  expect(await outcome(silent)).toMatch(/ETIMEDOUT.*\n.*HTTPS_PROXY/);
});

it.skipIf(opensslMissing)(
  "explains a certificate from a private CA, and that advice works through a proxy",
  async () => {
    const folder = mkdtempSync(path.join(tmpdir(), "reconcile campus "));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { caFile, cert, key } = privateCa(folder);
    const site = `https://${await serve(https.createServer({ cert, key }, echo))}`;
    expect(await outcome(site)).toContain("NODE_EXTRA_CA_CERTS");
    const { address, seen } = await startProxy(site);
    vi.stubEnv("HTTPS_PROXY", address);
    expect(await outcome(site)).toContain("requires a user name and password");
    vi.stubEnv("HTTPS_PROXY", `ada:p%40ss@${address}`);
    expect(await outcome(site)).toContain("NODE_EXTRA_CA_CERTS");

    // Node reads that variable only when it starts.
    const program = `const { ask } = await import("./scripts/shared/student/site.ts");
    for (const site of process.argv.slice(1))
      console.log(await ask({ site, token: "t" }, "/").then(({ as }) => as, (error) => error.message));`;
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [
        "--import",
        "tsx",
        "--input-type=module",
        "-e",
        program,
        site,
        site.replace("127.0.0.1", "localhost"),
      ],
      { cwd: root, env: { ...process.env, NODE_EXTRA_CA_CERTS: caFile } },
    );
    expect(stdout).toMatch(/^Bearer t\n.*\nThe certificate was not issued for/);
    expect(seen.map((line) => line.split(" ")[0])).toEqual(Array(4).fill("CONNECT"));
  },
);
