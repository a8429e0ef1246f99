import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import path from "node:path";
import { text } from "node:stream/consumers";
import type { RoundTripper } from "@reconcile/api";
import { parse } from "shell-quote";
import { kubectlProgram, type Connection } from "@/scripts/shared/control-plane/api-server";
import type { Player } from "./player";

/** In ms. A command that still waits after this long is stopped, so that its step fails. */
const timeout = 180_000;

function wordsOf(line: string): string[] {
  return parse(line, (name) => `$${name}`).map((token) => {
    if (typeof token === "string") return token;
    if ("pattern" in token) return token.pattern;
    throw new Error(`A step is one command, without pipes or comments: kubectl ${line}`);
  });
}

/** Real kubectl and Node's HTTP client. `home` is a temporary folder with the file `kubeconfig`. */
export function realClients({ url, token, home }: Connection): Omit<Player, "waitUntil"> {
  // Neither the developer's own clusters nor their preferences can be reached from here.
  const env = {
    NODE_ENV: "test",
    PATH: process.env.PATH,
    HOME: home,
    KUBECONFIG: path.join(home, "kubeconfig"),
    TZ: "UTC",
    // Collecting garbage is a large part of a short run.
    GOGC: "off",
  } as const;

  const roundTrip: RoundTripper = async (request) => {
    const body = request.body ?? "";
    const outgoing = (url.startsWith("https:") ? https : http).request(url + request.url, {
      method: request.method,
      rejectUnauthorized: false,
      agent: false,
      headers: {
        ...(token && { authorization: `Bearer ${token}` }),
        "content-length": Buffer.byteLength(body),
        ...request.headers,
      },
    });
    const [response] = (await once(outgoing.end(body), "response")) as [IncomingMessage];
    return {
      status: response.statusCode ?? 0,
      headers: { warning: response.headers.warning ?? "" },
      body: await text(response),
    };
  };

  return {
    roundTrip,
    async kubectl(line, files) {
      const cwd = mkdtempSync(path.join(home, "step-"));
      for (const [name, content] of Object.entries(files)) {
        mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
        writeFileSync(path.join(cwd, name), content);
      }
      // One file for both streams keeps their order, as a terminal does.
      const output = await open(`${cwd}.txt`, "a");
      const stdio = ["ignore", output.fd, output.fd] as const;
      const child = spawn(kubectlProgram, wordsOf(line), { cwd, env, stdio: [...stdio], timeout });
      const [code] = await once(child, "exit").finally(() => output.close());
      return { ...(code !== 0 && { fails: true }), output: readFileSync(`${cwd}.txt`, "utf8") };
    },
  };
}
