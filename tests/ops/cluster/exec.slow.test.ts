import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import pLimit from "p-limit";
import { afterAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { Session } from "@/cluster/session/session";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { openLocalPort } from "@/cluster/local-port/server";
import { kubectlProgram } from "@/scripts/shared/control-plane/api-server";
import { kubectlSkipReason } from "@/scripts/shared/control-plane/version";

const kit = readClusterBundle();
const session = new Session({ kit, drain, nodes: 1 });
await session.play(["kubectl run box --image busybox", "sleep 3"]);

// Virtual time passes only with requests, and a command has its output by the end of the one that starts or feeds it.
const inTurn = pLimit(1);
const { sim, roundTrip } = session.live;
const localPort = await openLocalPort(
  (request) =>
    inTurn(async () => {
      const response = await sim.drive(() => roundTrip(request));
      await sim.advance(request.method === "GET" ? 0 : 200);
      return response;
    }),
  kit.schemas,
  0,
);
const home = mkdtempSync(path.join(tmpdir(), "kubectl-"));
const kubeconfig = path.join(home, "config");
writeFileSync(kubeconfig, localPort.kubeconfig);
afterAll(() => {
  localPort.close();
  rmSync(home, { recursive: true, force: true });
});

async function kubectl(args: readonly string[], input = "") {
  const env = { NODE_ENV: "test", PATH: process.env.PATH, HOME: home } as const;
  const child = spawn(kubectlProgram, ["--kubeconfig", kubeconfig, ...args], { env });
  const result = { stdout: "", stderr: "" };
  child.stdout.on("data", (chunk: Buffer) => (result.stdout += chunk.toString()));
  child.stderr.on("data", (chunk: Buffer) => (result.stderr += chunk.toString()));
  child.stdin.end(input);
  const [code] = (await once(child, "close")) as [number];
  return { ...result, code };
}

describe.skipIf(kubectlSkipReason)(
  `real kubectl${kubectlSkipReason ? `: skipped, ${kubectlSkipReason}` : ""}`,
  () => {
    it("passes input, both outputs and the exit code", async () => {
      const script = "cat; echo oops >&2; exit 5";
      expect(await kubectl(["exec", "-i", "box", "--", "sh", "-c", script], "你好\n")).toEqual({
        stdout: "你好\n",
        stderr: "oops\ncommand terminated with exit code 5\n",
        code: 5,
      });
    });

    it("says why port-forward is refused", async () => {
      const { stderr, code } = await kubectl(["port-forward", "box", ":80"]);
      expect(stderr).toContain("portforward is not available");
      expect(code).toBe(1);
    });

    it("shows the metrics of pods", async () => {
      expect((await kubectl(["top", "pods"])).stdout).toMatch(/^box +0m +2Mi/m);
    });
  },
);

const open = (query: string, origin?: string) =>
  new WebSocket(
    `${localPort.url.replace("http", "ws")}/api/v1/namespaces/default/pods/box/exec?${query}`,
    "v5.channel.k8s.io",
    { origin },
  );

it("edits lines on a terminal, where Ctrl+C ends a command and Ctrl+D the shell", async () => {
  const socket = open("command=sh&stdin=true&stdout=true&tty=true");
  const keys = ["echo ax\x7fb\r", "sleep 1d\r\x03", "\x04"];
  const channels = ["", "", "", ""];
  socket.on("message", (message: Buffer) => {
    const text = message.subarray(1).toString();
    channels[message[0]!] += text;
    if (text === "/ # " && keys.length > 0) socket.send(Buffer.from(`\0${keys.shift()}`));
  });
  await once(socket, "close");
  expect(channels[1]).toContain("\nab\r\n");
  expect(JSON.parse(channels[3]!)).toMatchObject({ details: { causes: [{ message: "130" }] } });
});

it("serves the Python client, which sends the local port's address as the Origin, and True for true", async () => {
  const socket = open("command=head&command=-1&stdin=True&stdout=True&tty=False", localPort.url);
  await once(socket, "open");
  socket.send(Buffer.from("\0ping\n"));
  socket.send(Buffer.of(255, 0));
  expect(String((await once(socket, "message"))[0])).toBe("\x01ping\n");
  socket.close();
});

it("refuses a WebSocket from a web page", async () => {
  const [error] = (await once(open("command=env", "https://example.com"), "error")) as [Error];
  expect(error.message).toContain("403");
});
