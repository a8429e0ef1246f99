import type { Commands, Invocation } from "./command";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { alignColumns, printObject } from "./output";

/** The one context of the terminal's kubeconfig, and its cluster and user. */
const name = "reconcile";
const server = "https://apiserver:6443";

function requireKnownContext({ args: [context = name] }: Invocation): void {
  if (context !== name) {
    throw new ExplainedError({
      en: `no context exists with the name: "${context}". This terminal has only the context "${name}".`,
      zh: `没有名为“${context}”的上下文。这个终端只有一个上下文：${name}。`,
    });
  }
}

export const configCommands: Commands = {
  "config current-context": {
    summary: { en: "Show the current context", zh: "显示当前上下文" },
    usage: "",
    flags: "",
    run: ({ print }) => print(name),
  },
  "config get-contexts": {
    summary: { en: "List the contexts", zh: "列出所有上下文" },
    usage: "",
    flags: "",
    run: ({ print, kubeconfig }) =>
      print(
        alignColumns([
          ["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"],
          ["*", name, name, name, kubeconfig.namespace],
        ]),
      ),
  },
  "config use-context": {
    summary: { en: "Switch to a context", zh: "切换上下文" },
    usage: "NAME",
    flags: "",
    run(call) {
      requireKnownContext(call);
      call.print(`Switched to context "${name}".`);
    },
  },
  "config set-context": {
    summary: { en: "Change the default namespace", zh: "更改默认的命名空间" },
    usage: "--current --namespace=NAME",
    flags: "current",
    run(call) {
      if (!call.has("current") && call.args.length === 0)
        throw new Error("you must specify a non-empty context name or --current");
      requireKnownContext(call);
      call.kubeconfig.namespace = call.namespace;
      call.print(`Context "${name}" modified.`);
    },
  },
  "config view": {
    summary: { en: "Show the kubeconfig", zh: "显示 kubeconfig" },
    usage: "",
    flags: "minify output|o=",
    defaults: { output: "yaml" },
    run(call) {
      const config = {
        apiVersion: "v1",
        kind: "Config",
        "current-context": name,
        clusters: [{ name, cluster: { server } }],
        contexts: [{ name, context: { cluster: name, user: name, ...call.kubeconfig } }],
        users: [{ name, user: { "client-certificate-data": "DATA+OMITTED" } }],
      };
      printObject(call, config);
    },
  },
  "cluster-info": {
    summary: { en: "Show the API server's address", zh: "显示 API Server 的地址" },
    usage: "",
    flags: "",
    async run({ api, print }) {
      await api.send("GET", "/version");
      print(`Kubernetes control plane is running at ${server}`);
    },
  },
};
