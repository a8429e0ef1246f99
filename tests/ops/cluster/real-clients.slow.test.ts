import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import {
  ApiextensionsV1Api,
  CoreV1Api,
  CustomObjectsApi,
  KubeConfig,
  makeInformer,
} from "@kubernetes/client-node";
import type { RoundTripper } from "@reconcile/api";
import pLimit from "p-limit";
import { describe, expect, it, onTestFinished } from "vitest";
import { Session } from "@/cluster/session/session";
import { manifests } from "@/cluster/tools/terminal/manifests";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { openLocalPort } from "@/cluster/local-port/server";
import { PartsFolder } from "@/scripts/shared/cluster/parts-folder";
import { kubectlProgram } from "@/scripts/shared/control-plane/api-server";
import { root } from "@/scripts/launcher/root.mjs";

const kit = readClusterBundle();
const recording = path.join(import.meta.dirname, "session.txt");
const commands = readFileSync(recording, "utf8")
  .split("\n")
  .flatMap((line) => (line.startsWith("$ ") ? line.slice(2) : []));
/** OTHER_KUBECTL names a second version to test. */
const binaries = [
  kubectlProgram,
  ...(process.env.OTHER_KUBECTL ? [process.env.OTHER_KUBECTL] : []),
];
const replaced = ["fair-queuing", "cni", "kube-proxy", "leader-lease"];
const parts = new PartsFolder(root, "en", (lab) =>
  replaced.includes(lab) ? path.join(root, "labs", lab, "alternative") : undefined,
);
const loaded = parts.refresh();
const settleTime = 8_000;

/** Virtual time passes only with requests, so the machine's speed has no effect on the answers. */
async function start() {
  const session = new Session({ kit, drain, replacements: parts.replacements });
  const { sim } = session.live;
  await session.tick(0);
  const inTurn = pLimit(1);
  const roundTrip: RoundTripper = (request) =>
    inTurn(async () => {
      const response = await sim.drive(() => session.live.roundTrip(request));
      await sim.advance(request.method === "GET" ? 20 : settleTime);
      return response;
    });
  const localPort = await openLocalPort(roundTrip, kit.schemas, 0);
  const cwd = mkdtempSync(path.join(tmpdir(), "kubectl-"));
  for (const [name, text] of Object.entries({ ...manifests, config: localPort.kubeconfig }))
    writeFileSync(path.join(cwd, name), text);
  onTestFinished(() => {
    localPort.close();
    rmSync(cwd, { recursive: true, force: true });
  });
  const ours = (line: string) =>
    inTurn(async () => {
      const output = await session.play([line]);
      if (!/ (get|describe|auth|logs) /.test(line)) await sim.advance(settleTime);
      return output.slice(output.indexOf("\n") + 1);
    });
  // Neither the user's own clusters nor their proxy settings can be reached from here.
  const env = {
    NODE_ENV: "test",
    PATH: process.env.PATH,
    HOME: cwd,
    KUBECONFIG: path.join(cwd, "config"),
  } as const;
  return { localPort, ours, options: { cwd, env } };
}

/** Masks what is random, kubectl's own log lines, and the wording that differs between versions of kubectl. */
const normalized = (output: string) =>
  output
    .replace(/^[IW]\d{4} .*/gm, "")
    .replace(/\b(guestbook|cart)-\w{6,10}(-\w{5})?\b/g, "$1-*")
    .replace(/\b(\d+[smhdy]){1,2}\b|<invalid>/g, "<age>")
    .replace(/\b10\.(?!128)[\d.]+/g, "<ip>")
    .replace(/ on n\d/, " on <node>")
    .replace(" from default namespace", "")
    .split("\n")
    .map((line) => line.trim().replace(/\s+/g, " "))
    .filter(Boolean)
    .join("\n");

async function transcriptOf(run: (line: string) => Promise<string>): Promise<string> {
  const entries: string[] = [];
  for (const line of commands) entries.push(`$ ${line}\n${normalized(await run(line))}\n`);
  return entries.join("\n");
}

it("runs on four parts that are not the references", () => {
  expect(loaded).toEqual({
    changed: replaced,
    problems: [],
  });
});

for (const binary of binaries) {
  describe.skipIf(spawnSync(binary, ["options"]).error)(`real ${binary}`, () => {
    it("gets the recorded answers", async () => {
      const { ours, options } = await start();
      const transcript = await transcriptOf(async (line) => {
        if (!line.startsWith("kubectl ")) return ours(line);
        const script = `kubectl() { command '${binary}' "$@" 2>&1; }; ${line}`;
        return new Promise((resolve) =>
          execFile("bash", ["-c", script], options, (_error, stdout) => resolve(stdout)),
        );
      });
      await expect(transcript).toMatchFileSnapshot(recording);
    });

    it("prints a row for each change with get -w", async () => {
      const { ours, options } = await start();
      const child = spawn(
        binary,
        ["get", "nodes", "-w", "--no-headers", "-l", "kubernetes.io/hostname=n1"],
        options,
      );
      onTestFinished(() => void child.kill());
      const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
      expect((await lines.next()).value).toMatch(/^n1 +Ready /);
      await ours("kubectl cordon n1");
      expect((await lines.next()).value).toMatch(/^n1 +Ready,SchedulingDisabled /);
    });
  });
}

it("the terminal's kubectl prints what real kubectl printed", async () => {
  expect(await transcriptOf((await start()).ours)).toBe(readFileSync(recording, "utf8"));
});

it("the official JavaScript client's informer follows a pod from creation to deletion", async () => {
  const config = new KubeConfig();
  config.loadFromString((await start()).localPort.kubeconfig);
  const api = config.makeApiClient(CoreV1Api);
  const namespace = "default";
  const informer = makeInformer(config, "/api/v1/namespaces/default/pods", () =>
    api.listNamespacedPod({ namespace }),
  );
  const heard = new Set<string>();
  for (const verb of ["add", "update"] as const)
    informer.on(verb, (pod) => heard.add(`${verb} ${pod.status?.phase}`));
  const deleted = new Promise((resolve) => informer.on("delete", resolve));
  await informer.start();
  await api.createNamespacedPod({
    namespace,
    body: { metadata: { name: "web" }, spec: { containers: [{ name: "web", image: "web:1" }] } },
  });
  await api.deleteNamespacedPod({ namespace, name: "web" });
  await deleted;
  await informer.stop();
  expect([...heard].slice(0, 3)).toEqual(["add Pending", "update Pending", "update Running"]);
  expect(informer.list()).toEqual([]);
});

it("the official JavaScript client defines a custom resource and uses it", async () => {
  const config = new KubeConfig();
  config.loadFromString((await start()).localPort.kubeconfig);
  const where = { group: "example.com", version: "v1", namespace: "default", plural: "caches" };
  const spec = { type: "object", properties: { size: { type: "integer", _default: 3 } } };
  const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
  await config.makeApiClient(ApiextensionsV1Api).createCustomResourceDefinition({
    body: {
      metadata: { name: "caches.example.com" },
      spec: {
        group: where.group,
        scope: "Namespaced",
        names: { kind: "Cache", plural: where.plural },
        versions: [{ name: "v1", served: true, storage: true, schema }],
      },
    },
  });
  const api = config.makeApiClient(CustomObjectsApi);
  const create = (name: string, spec: object) =>
    api.createNamespacedCustomObject({
      ...where,
      body: { apiVersion: "example.com/v1", kind: "Cache", metadata: { name }, spec },
    });
  await create("main", { unknown: true });
  await expect(create("other", { size: "large" })).rejects.toMatchObject({ code: 422 });
  expect((await api.listNamespacedCustomObject(where)).items).toEqual([
    expect.objectContaining({ spec: { size: 3 } }),
  ]);
});

it("the local port turns away web pages, oversized bodies and protobuf that it can't read", async () => {
  const { url, close } = await openLocalPort(
    async () => ({ status: 200, headers: {}, body: "" }),
    {},
    0,
  );
  onTestFinished(close);
  const statusWith = async (headers: Record<string, string>) =>
    ((await once(get(url, { headers }), "response")) as [IncomingMessage])[0].resume().statusCode;
  expect(await statusWith({})).toBe(200);
  expect(await statusWith({ origin: "https://site.example" })).toBe(403);
  expect(await statusWith({ "sec-fetch-site": "cross-site" })).toBe(403);
  expect(await statusWith({ host: "site.example" })).toBe(403);
  const headers = { "content-type": "application/vnd.kubernetes.protobuf" };
  expect(await (await fetch(url, { method: "POST", headers, body: "{}" })).json()).toMatchObject({
    code: 400,
    message: 'the protobuf body cannot be decoded: the body does not start with "k8s\\0"',
  });
  expect((await fetch(url, { method: "POST", body: "x".repeat(4 * 2 ** 20) })).status).toBe(413);
});
