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
import { program } from "../find-program";
import { freePort } from "../free-port";

const etcd = program("etcd");
const apiServer = program("kube-apiserver");
/** A kubectl in kube-apiserver's folder is preferred, because it has the same version. */
const siblingKubectl = path.join(path.dirname(apiServer ?? ""), "kubectl");
export const kubectlProgram = apiServer && existsSync(siblingKubectl) ? siblingKubectl : "kubectl";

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
  /** Writes a kubeconfig that verifies the server's certificate, and returns its path. `cluster` overrides fields. */
  kubeconfigFor(user: object, cluster?: object): string;
  /** Returns a token of an existing ServiceAccount, which has only the rights that RBAC grants it. */
  tokenOf(namespace: string, serviceAccount: string): string;
  /** Kills kube-apiserver, waits for `whileDown`, and starts it again. etcd keeps running. */
  restart(whileDown?: () => Promise<void>): Promise<void>;
  stop(): Promise<void>;
}

interface ApiServerOptions {
  /** Whether to start kube-controller-manager and kube-scheduler too. */
  readonly controllers?: boolean;
  /** Flags of kube-controller-manager that replace or add to the usual ones. */
  readonly controllerFlags?: Readonly<Record<string, string | number>>;
  /** The certificate authority for client certificates, as a file. */
  readonly clientCaFile?: string | undefined;
}

/** Starts a real etcd and kube-apiserver on the loopback address. There are no nodes. */
export async function startApiServer(options: ApiServerOptions = {}): Promise<ApiServer> {
  const { controllers = false, clientCaFile } = options;
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-apiserver-"));
  const file = (name: string) => path.join(folder, name);
  const port = await freePort();
  const etcdUrl = `http://127.0.0.1:${await freePort()}`;
  const token = randomUUID();
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(file("sa.key"), privateKey.export({ type: "sec1", format: "pem" }));
  writeFileSync(file("tokens.csv"), `${token},admin,1,system:masters\n`);
  const url = `https://127.0.0.1:${port}`;

  function writeKubeconfig(target: string, user: object, cluster: object): string {
    const name = "real";
    const config = {
      "current-context": name,
      clusters: [{ name, cluster: { server: url, ...cluster } }],
      users: [{ name, user }],
      contexts: [{ name, context: { cluster: name, user: name } }],
    };
    writeFileSync(file(target), JSON.stringify(config));
    return file(target);
  }

  writeKubeconfig("kubeconfig", { token }, { "insecure-skip-tls-verify": true });

  const children: ChildProcess[] = [];
  const exits: Promise<unknown>[] = [];

  function start(
    command: string | undefined,
    flags: Record<string, string | number>,
  ): ChildProcess {
    const log = openSync(file("log"), "a");
    const child = spawn(
      command ?? "",
      Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
      { cwd: folder, stdio: ["ignore", log, log] },
    );
    closeSync(log);
    children.push(child);
    exits.push(once(child, "exit"));
    return child;
  }

  start(etcd, {
    "listen-client-urls": etcdUrl,
    "advertise-client-urls": etcdUrl,
    "listen-peer-urls": "http://127.0.0.1:0",
    "unsafe-no-fsync": "true",
  });

  const apiServerFlags = {
    "etcd-servers": etcdUrl,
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
    ...(clientCaFile && { "client-ca-file": clientCaFile }),
  };
  let running = start(apiServer, apiServerFlags);

  const connection = [`--kubeconfig=${file("kubeconfig")}`, `--cache-dir=${file("cache")}`];
  const server: ApiServer = {
    url,
    token,
    home: folder,
    kubectl: (args, input) =>
      spawnSync(kubectlProgram, [...connection, ...args], { encoding: "utf8", input }),
    kubeconfigFor: (user, cluster) =>
      writeKubeconfig(`kubeconfig-${randomUUID()}`, user, {
        // The server writes its certificate and the CA that signed it into this file.
        "certificate-authority": "certs/apiserver.crt",
        ...cluster,
      }),
    tokenOf: (namespace, serviceAccount) =>
      server.kubectl(["create", "token", serviceAccount, "-n", namespace]).stdout.trim(),
    async restart(whileDown) {
      running.kill("SIGKILL");
      await once(running, "exit");
      try {
        await whileDown?.();
      } finally {
        running = start(apiServer, apiServerFlags);
        await waitUntilReady();
      }
    },
    async stop() {
      for (const child of children) child.kill("SIGKILL");
      await Promise.all(exits);
      rmSync(folder, { recursive: true });
    },
  };

  async function waitUntilReady(): Promise<void> {
    for (;;) {
      const { status, error } = server.kubectl(["get", "--raw=/readyz"]);
      if (status === 0) return;
      if (error || children.some((child) => child.exitCode !== null)) {
        const reason = error?.message ?? readFileSync(file("log"), "utf8").slice(-2_000);
        await server.stop();
        throw new Error(`The API server did not start: ${reason}`);
      }
      await setTimeout(500);
    }
  }

  await waitUntilReady();
  if (controllers) {
    const client = { kubeconfig: "kubeconfig", "secure-port": 0, "leader-elect": "false" };
    start(program("kube-controller-manager"), {
      ...client,
      "service-account-private-key-file": "sa.key",
      "kube-api-qps": 200,
      // It would mark the Node objects that a test creates as unreachable.
      controllers: "*,-node-lifecycle-controller",
      ...options.controllerFlags,
    });
    start(program("kube-scheduler"), client);
  }
  return server;
}
