import { spawn, spawnSync, type ChildProcess, type SpawnSyncReturns } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { program } from "../browsers/programs";
import { freePort } from "./free-port";

const [etcd, apiServer] = [program("etcd"), program("kube-apiserver")];
/** The one of the server's own version, where there is one beside it. */
const beside = path.join(path.dirname(apiServer ?? ""), "kubectl");
export const kubectlProgram = apiServer && existsSync(beside) ? beside : "kubectl";

/** The missing programs, and how to install them. */
export const apiServerMissing =
  etcd && apiServer
    ? undefined
    : "kube-apiserver and etcd are not installed here (conda-forge: kubernetes-server, etcd)";

export interface Connection {
  readonly url: string;
  readonly token?: string;
  /** A temporary folder that holds the file `kubeconfig`. */
  readonly home: string;
}

export interface ApiServer extends Connection {
  kubectl(args: readonly string[], input?: string): SpawnSyncReturns<string>;
  stop(): Promise<void>;
}

/**
 * Starts a real etcd and kube-apiserver on the loopback address. There are no nodes.
 *
 * @param controllers whether to start kube-controller-manager and kube-scheduler too
 */
export async function startApiServer({ controllers = false } = {}): Promise<ApiServer> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-apiserver-"));
  const file = (name: string) => path.join(folder, name);
  const [port, storage] = [await freePort(), `http://127.0.0.1:${await freePort()}`];
  const token = randomUUID();
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(file("sa.key"), privateKey.export({ type: "sec1", format: "pem" }));
  writeFileSync(file("tokens.csv"), `${token},admin,1,system:masters\n`);
  const url = `https://127.0.0.1:${port}`;
  const name = "real";
  writeFileSync(
    file("kubeconfig"),
    JSON.stringify({
      "current-context": name,
      clusters: [{ name, cluster: { server: url, "insecure-skip-tls-verify": true } }],
      users: [{ name, user: { token } }],
      contexts: [{ name, context: { cluster: name, user: name } }],
    }),
  );

  const children: ChildProcess[] = [];
  const exits: Promise<unknown>[] = [];
  function start(command: string | undefined, flags: Record<string, string | number>): void {
    const log = openSync(file("log"), "a");
    const child = spawn(
      command ?? "",
      Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
      { cwd: folder, stdio: ["ignore", log, log] },
    );
    closeSync(log);
    children.push(child);
    exits.push(once(child, "exit"));
  }
  start(etcd, {
    "listen-client-urls": storage,
    "advertise-client-urls": storage,
    "listen-peer-urls": "http://127.0.0.1:0",
    "unsafe-no-fsync": "true",
  });
  start(apiServer, {
    "etcd-servers": storage,
    "bind-address": "127.0.0.1",
    "advertise-address": "127.0.0.1",
    "endpoint-reconciler-type": "none",
    "secure-port": port,
    "cert-dir": "certs",
    "token-auth-file": "tokens.csv",
    "service-account-key-file": "sa.key",
    "service-account-signing-key-file": "sa.key",
    "service-account-issuer": "https://kubernetes.default.svc",
    "service-cluster-ip-range": "10.96.0.0/16",
    "authorization-mode": "Node,RBAC",
    "allow-privileged": "true",
  });
  const connection = [`--kubeconfig=${file("kubeconfig")}`, `--cache-dir=${file("cache")}`];
  const server: ApiServer = {
    url,
    token,
    home: folder,
    kubectl: (args, input) =>
      spawnSync(kubectlProgram, [...connection, ...args], { encoding: "utf8", input }),
    async stop() {
      for (const child of children) child.kill("SIGKILL");
      await Promise.all(exits);
      rmSync(folder, { recursive: true });
    },
  };
  for (;;) {
    const { status, error } = server.kubectl(["get", "--raw=/readyz"]);
    if (status === 0) break;
    if (error || children.some((child) => child.exitCode !== null)) {
      const reason = error?.message ?? readFileSync(file("log"), "utf8").slice(-2_000);
      await server.stop();
      throw new Error(`The API server did not start: ${reason}`);
    }
    await setTimeout(500);
  }
  if (controllers) {
    const client = { kubeconfig: "kubeconfig", "secure-port": 0, "leader-elect": "false" };
    start(program("kube-controller-manager"), {
      ...client,
      "service-account-private-key-file": "sa.key",
      "kube-api-qps": 200,
      // It would mark the Node objects that a test creates as unreachable.
      controllers: "*,-node-lifecycle-controller",
    });
    start(program("kube-scheduler"), client);
  }
  return server;
}
