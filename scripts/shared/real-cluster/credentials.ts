/**
 * A kubeconfig's credential plugin and token file, used as kubectl uses them. The client library
 * hides a plugin's prompts, starts one copy for each request, and ignores `tokenFile`.
 * https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import path from "node:path";
import { text } from "node:stream/consumers";
import type { Cluster } from "@kubernetes/client-node";
import * as z from "zod";
import { messageOf } from "@/lib/contract/message-of";

/** A user's `exec` field. */
export interface Plugin {
  readonly command: string;
  readonly apiVersion?: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { name: string; value: string }[] | null;
  readonly interactiveMode?: "Never" | "IfAvailable" | "Always";
  readonly provideClusterInfo?: boolean;
  readonly installHint?: string;
}

const credentialSchema = z.object({
  token: z.string().optional(),
  clientCertificateData: z.string().optional(),
  clientKeyData: z.string().optional(),
  expirationTimestamp: z.string().nullish(),
});
export type Credential = z.infer<typeof credentialSchema>;

export interface CredentialSource {
  get(): Promise<Credential>;
  /** Forgets a credential that the server has answered with 401. */
  discard?(credential: Credential): void;
}

/** Reads the file for each request, because another program may replace the token. */
export function tokenFileSource(file: string): CredentialSource {
  return { get: async () => ({ token: readFileSync(file, "utf8").trim() }) };
}

/**
 * Keeps the plugin's credential until it expires or is discarded. Requests wait for the same run of the plugin.
 * @param folder the kubeconfig's folder
 */
export function pluginSource(plugin: Plugin, folder: string, cluster: Cluster): CredentialSource {
  let current: Credential | undefined;
  let running: Promise<Credential> | undefined;
  return {
    async get() {
      const expiry = current?.expirationTimestamp;
      if (current && (!expiry || Date.parse(expiry) > Date.now())) return current;
      running ??= runPlugin(plugin, folder, cluster)
        .then((credential) => (current = credential))
        .finally(() => (running = undefined));
      return running;
    },
    discard(credential) {
      if (current === credential) current = undefined;
    },
  };
}

async function runPlugin(plugin: Plugin, folder: string, cluster: Cluster): Promise<Credential> {
  const { command, apiVersion, interactiveMode } = plugin;
  const interactive = interactiveMode !== "Never" && process.stdin.isTTY === true;
  if (interactiveMode === "Always" && !interactive)
    throw new Error(`${command} needs a terminal, but standard input is not one`);
  const spec = { interactive, ...(plugin.provideClusterInfo && { cluster: clusterInfo(cluster) }) };
  // A bare name is looked up in PATH.
  const program = path.basename(command) === command ? command : path.resolve(folder, command);
  const child = spawn(program, plugin.args ?? [], {
    // A plugin asks for a login on standard error.
    stdio: [interactive ? "inherit" : "ignore", "pipe", "inherit"],
    env: {
      ...process.env,
      ...Object.fromEntries((plugin.env ?? []).map(({ name, value }) => [name, value])),
      KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion, kind: "ExecCredential", spec }),
    },
  });
  const [output] = await Promise.all([text(child.stdout), once(child, "close")]).catch(
    (cause: unknown) => {
      throw new Error(`${messageOf(cause)}\n${plugin.installHint ?? ""}`, { cause });
    },
  );
  if (child.exitCode !== 0)
    throw new Error(`${command} ended with ${child.signalCode ?? `exit code ${child.exitCode}`}`);
  const credential = parseCredential(output);
  if (credential?.token || credential?.clientCertificateData) return credential;
  throw new Error(`${command} printed no ExecCredential with a token or a client certificate`);
}

function parseCredential(output: string): Credential | undefined {
  try {
    return z.object({ status: credentialSchema }).parse(JSON.parse(output)).status;
  } catch {
    // The parser's error would quote the output, which may contain a token.
    return undefined;
  }
}

function clusterInfo(cluster: Cluster): object {
  return {
    server: cluster.server,
    "tls-server-name": cluster.tlsServerName,
    "insecure-skip-tls-verify": cluster.skipTLSVerify,
    "certificate-authority-data": cluster.caFile
      ? readFileSync(cluster.caFile, "base64")
      : cluster.caData,
    "proxy-url": cluster.proxyUrl,
  };
}
