import { readFileSync } from "node:fs";
import { isIPv4 } from "node:net";
import path from "node:path";
import { type Cluster, KubeConfig } from "@kubernetes/client-node";
import { parse } from "yaml";
import { messageOf } from "@/lib/contract/message-of";
import { decodeFile } from "@/lib/i18n/decode";
import { Refusal } from "../student/messages";
import { proxyFor } from "@/lib/network/proxy";
import { type CredentialSource, type Plugin, pluginSource, tokenFileSource } from "./credentials";
import { message } from "./messages";

export interface KubeconfigChoice {
  readonly kubeconfig: string | undefined;
  readonly context?: string | undefined;
  /** The context that the user allows to be on another machine. */
  readonly allowRemote?: string | undefined;
}

/** A context that the user chose, and that is safe to connect to. */
export interface Connection {
  readonly file: string;
  readonly context: string;
  /** The server's URL, without a trailing slash. */
  readonly server: string;
  readonly config: KubeConfig;
  /** The user's credential plugin or token file. `config` applies every other kind of credential. */
  readonly credentials: CredentialSource | undefined;
}

/**
 * Reads the kubeconfig without connecting or running a credential plugin. It ignores `KUBECONFIG`,
 * `~/.kube/config` and `current-context`, because they often point to a cluster at work.
 */
export function chooseConnection(choice: KubeconfigChoice): Connection {
  const { kubeconfig: file, allowRemote } = choice;
  if (!file) throw new Refusal(message("noKubeconfig"));
  const { config, tokenFiles } = load(file);
  const names = config.getContexts().map(({ name }) => name);
  if (names.length === 0) throw new Refusal(message("noContexts", { file }));
  const context = choice.context ?? allowRemote ?? (names.length === 1 ? names[0] : undefined);
  const contexts = names.join(", ");
  if (context === undefined) throw new Refusal(message("whichContext", { file, contexts }));
  if (!names.includes(context))
    throw new Refusal(message("unknownContext", { file, context, contexts }));
  config.setCurrentContext(context);

  const cluster = config.getCurrentCluster();
  const user = config.getCurrentUser();
  // A context for `kubectl proxy` needs no user.
  const isAnonymous =
    !config.getContextObject(context)?.user && cluster?.server.startsWith("http:");
  if (!cluster || !(user || isAnonymous) || !isHttpUrl(cluster.server))
    throw new Refusal(message("incompleteContext", { file, context }));
  const server = cluster.server.replace(/\/+$/, "");
  // A proxy decides for itself where a request for "localhost" goes.
  const isLocal = !cluster.proxyUrl && isLoopback(new URL(server).hostname);
  if (!isLocal && allowRemote !== context)
    throw new Refusal(message("remote", { context, server }));

  const folder = path.resolve(path.dirname(file));
  const tokenFile = user && tokenFiles.get(user.name);
  let credentials: CredentialSource | undefined;
  // As in kubectl, a token file comes before a token, and a token before a plugin.
  if (tokenFile) credentials = tokenFileSource(path.resolve(folder, tokenFile));
  else if (user?.exec && !user.token)
    credentials = pluginSource(user.exec as Plugin, folder, cluster);
  config.users = config.users.map((each) => ({ ...each, exec: undefined }));
  config.clusters = [withKubectlDefaults(cluster)];
  return { file, context, server, config, credentials };
}

function withKubectlDefaults(cluster: Cluster): Cluster {
  const url = new URL(cluster.server);
  // Unlike curl, kubectl ignores ALL_PROXY, and uses no proxy for a loopback address.
  const env = { ...process.env, ALL_PROXY: undefined, all_proxy: undefined };
  return {
    ...cluster,
    // The library refuses plain HTTP without this flag.
    skipTLSVerify: cluster.skipTLSVerify || url.protocol === "http:",
    proxyUrl: cluster.proxyUrl ?? (isLoopback(url.hostname) ? undefined : proxyFor(url, env)?.href),
  };
}

/** The library drops `tokenFile`, so it is returned separately, by user name. */
function load(file: string): { config: KubeConfig; tokenFiles: Map<string, string | undefined> } {
  let text: string | undefined;
  try {
    // In Windows PowerShell, `kubectl config view > file` writes UTF-16.
    text = decodeFile(readFileSync(file))?.text;
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code ?? messageOf(error);
    throw new Refusal(message("unreadableKubeconfig", { file, reason }));
  }
  if (text === undefined) throw new Refusal(message("notText", { file }));

  const config = new KubeConfig();
  try {
    config.loadFromString(text.trim() === "" ? "{}" : text);
    config.makePathsAbsolute(path.dirname(file));
    const raw = parse(text, { merge: true, logLevel: "error" }) as {
      users?: { name: string; user?: { tokenFile?: string } }[];
    } | null;
    const users = Array.isArray(raw?.users) ? raw.users : [];
    return { config, tokenFiles: new Map(users.map(({ name, user }) => [name, user?.tokenFile])) };
  } catch (error) {
    // After its first line, a YAML error quotes the file, which may contain a token.
    const [reason = ""] = messageOf(error).split("\n");
    throw new Refusal(message("notKubeconfig", { file, reason }));
  }
}

function isHttpUrl(text: string): boolean {
  return /^https?:\/\//.test(text) && URL.canParse(text);
}

function isLoopback(hostname: string): boolean {
  if (isIPv4(hostname)) return hostname.startsWith("127.");
  return hostname === "localhost" || hostname === "[::1]";
}
