/** A cluster with the Gateway API, and short ways to write its objects and read the results. */
import type { Condition, KubernetesObject } from "@reconcile/api";
import { expect } from "vitest";
import type { FullGateway } from "@/cluster/kubernetes/controllers/gateway-api/kinds";
import { Session } from "@/cluster/session/session";
import { requestFor } from "@/cluster/shell/network-commands";
import type { HTTPRoute } from "@/labs/gateway-api/solution/api";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";

export const group = "gateway.networking.k8s.io";
export const session = new Session({ kit: readClusterBundle(), drain, nodes: 1, addons: [] });

/** The commands' output, without the commands themselves. */
export const run = async (...lines: string[]): Promise<string> =>
  (await session.play(lines)).replace(/^\$ .*\n/gm, "").trim();

/** @param key `name` in `default`, or `namespace/name` */
export function object(kind: string, key: string, rest: object): object {
  const [name, namespace] = key.split("/").reverse();
  const apiVersion = /Gateway|Route|Grant/.test(kind) ? `${group}/v1` : "v1";
  return { apiVersion, kind, metadata: { name, namespace }, ...rest };
}

export async function apply(...items: object[]): Promise<void> {
  session.shell.files.set("test.json", JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  expect(await run("kubectl apply -f test.json", "sleep 0.3")).not.toMatch(/error|unknown field/i);
}

export const gateway = (key: string, listeners: object[] = [{}], spec: object = {}): object =>
  object("Gateway", key, {
    spec: {
      gatewayClassName: "reconcile",
      listeners: listeners.map((one) => ({ name: "http", protocol: "HTTP", port: 80, ...one })),
      ...spec,
    },
  });

export const backend = (key: string, more: object = {}): object => {
  const [name, namespace] = key.split("/").reverse();
  return { name, namespace, port: 80, ...more };
};

/** @param matches each is a prefix, an exact path such as `=/a`, or a whole match */
export const rule = (to: string, ...matches: (string | object)[]): object => ({
  backendRefs: [backend(to)],
  ...(matches.length > 0 && {
    matches: matches.map((one) =>
      typeof one === "string"
        ? { path: { value: one.replace("=", ""), ...(one.startsWith("=") && { type: "Exact" }) } }
        : one,
    ),
  }),
});

/** By default, the parent is the Gateway `edge` in `default`. */
export const route = (key: string, rules: object[], spec: object = {}): object =>
  object("HTTPRoute", key, {
    spec: { parentRefs: [{ name: "edge", namespace: "default" }], rules, ...spec },
  });

export function stored<T extends KubernetesObject>(resource: string, name: string): T {
  return session.live.stored.get<T>(`${group}/${resource}`, name)!;
}

/** A condition as `Accepted` if it holds with its usual reason, and otherwise as `Accepted=False/Reason`. */
export const summary = (conditions: readonly Condition[] = []): string =>
  conditions
    .map(({ type, status, reason }) =>
      status === "True" && reason === type ? type : `${type}=${status}/${reason}`,
    )
    .join(" ");

export const routeStatus = (name: string): string[] =>
  (stored<HTTPRoute>("httproutes", name).status?.parents ?? []).map((one) =>
    summary(one.conditions),
  );

export const gatewayStatus = (name = "edge"): string =>
  summary(stored<FullGateway>("gateways", name).status?.conditions);

/** Each listener's name, supported kinds, attached routes and conditions. */
export const listenerStatus = (name = "edge"): string[] =>
  (stored<FullGateway>("gateways", name).status?.listeners ?? []).map(
    (one) =>
      `${one.name} [${one.supportedKinds.map(({ kind }) => kind).join()}] ${one.attachedRoutes} ${summary(one.conditions)}`,
  );

export const addressOf = (name = "edge"): string =>
  stored<FullGateway>("gateways", name).status?.addresses?.[0]?.value ?? "";

/**
 * Returns the name of the pod that a request reaches, or else its status or failure.
 * @param request a URL, followed by headers such as `Tier:gold`. Its host goes into the Host header
 */
export async function responseTo(request: string, name = "edge"): Promise<string> {
  const [url = "", ...headers] = request.split(" ");
  const [, scheme = "", host, path] = /^(https:\/\/)?([^/]*)(.*)$/.exec(url)!;
  const lines = [`Host: ${host || "any.test"}`, ...headers];
  const reply = await session.live.network.request(
    requestFor(scheme + addressOf(name) + path, lines)!,
  );
  return reply.failure ?? /reached \w+\/(\w+)/.exec(reply.body)?.[1] ?? String(reply.status);
}

export async function expectResponses(expected: Record<string, string>, name = "edge") {
  const actual: Record<string, string> = {};
  for (const request of Object.keys(expected)) actual[request] = await responseTo(request, name);
  expect(actual).toEqual(expected);
}

const pem = (label: string) => `-----BEGIN ${label}-----\nAAAA\n-----END ${label}-----\n`;

export const certificate = (key: string, text = pem): object =>
  object("Secret", key, {
    type: "kubernetes.io/tls",
    stringData: { "tls.crt": text("CERTIFICATE"), "tls.key": text("PRIVATE KEY") },
  });

/** Installs the Gateway API, and the backends `a`, `b` and `c` in `default` and `far` in `other`. */
export async function install(): Promise<void> {
  await run("kubectl apply -f gateway-crds.yaml", "kubectl create namespace other", "sleep 1");
  const apps = ["default/a", "default/b", "default/c", "other/far"].flatMap((key) => {
    const [namespace, name] = key.split("/");
    const containers = [{ name: "app", image: "echo-basic" }];
    const ports = [{ name: "web", port: 80, targetPort: 3000 }];
    return [
      object("Pod", key, { metadata: { namespace, name, labels: { name } }, spec: { containers } }),
      object("Service", key, { spec: { selector: { name }, ports } }),
    ];
  });
  await apply(...apps, certificate("cert"), certificate("other/cert"));
  await run("kubectl apply -f gateway-controller.yaml", "sleep 5");
}

/** Leaves only the Gateway `edge`, with one listener that has all defaults. */
export async function reset(): Promise<void> {
  for (const namespace of ["default", "other"]) {
    for (const resource of ["httproutes", "referencegrants", "gateways"]) {
      if (session.live.stored.list(`${group}/${resource}/${namespace}`).length > 0)
        await run(`kubectl delete ${resource} --all -n ${namespace} --wait=false`);
    }
  }
  await apply(gateway("edge"));
}
