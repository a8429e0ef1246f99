import { select } from "@/cluster/basics/printers/jsonpath";
import { integer, keyValues, requireFlag, type Commands, type Invocation } from "../command";
import { targets, type Target } from "../targets";
import { writing } from "../writes";
import { createObject, generator, intOrString } from "./generator";

const exposable = ["Pod", "Service", "ReplicationController", "Deployment", "ReplicaSet"];

function serviceFor(call: Invocation, { resource: { kind, group }, object, name }: Target) {
  if (!exposable.includes(kind)) throw new Error(`cannot expose a ${kind}${group && `.${group}`}`);
  const path =
    kind === "Pod" ? ".metadata.labels" : group ? ".spec.selector.matchLabels" : ".spec.selector";
  const selector = call.has("selector")
    ? keyValues(call.list("selector"))
    : select(object, path)[0];
  if (!selector)
    throw new Error("couldn't retrieve selectors via --selector flag or introspection");
  const declared = select(
    object,
    kind === "Service" ? ".spec.ports[*]" : ".spec..containers[*].ports[*]",
  ) as {
    port?: number;
    containerPort?: number;
    protocol?: string;
  }[];
  const numbers = call.has("port")
    ? call.list("port").map(integer)
    : declared.map((one) => one.port ?? one.containerPort);
  if (numbers.length === 0) throw new Error("couldn't find port via --port flag or introspection");
  const ports = numbers.map((port, i) => ({
    name: numbers.length > 1 ? `port-${i + 1}` : undefined,
    port,
    protocol:
      call.flag("protocol") ??
      declared.find((one) => (one.port ?? one.containerPort) === port)?.protocol ??
      "TCP",
    targetPort: intOrString(call.flag("target-port")) ?? port,
  }));
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: {
      name: call.flag("name") ?? name,
      labels: call.has("labels") ? keyValues(call.list("labels")) : object.metadata?.labels,
    },
    spec: { type: call.flag("type"), clusterIP: call.flag("cluster-ip"), selector, ports },
    status: { loadBalancer: {} },
  };
}

const serviceCommand = (type: string, flags = "", usage = "--tcp=PORT:TARGET_PORT") =>
  generator({
    apiVersion: "v1",
    kind: "Service",
    summary: { en: `Create a Service of type ${type}`, zh: `创建 ${type} 类型的 Service` },
    usage,
    flags: `tcp= ${flags}`,
    failure: `failed to create ${type} service: `,
    fields: (call, app) => ({
      metadata: { labels: { app } },
      spec: {
        type,
        selector: { app },
        clusterIP: call.flag("clusterip"),
        externalName: type === "ExternalName" ? requireFlag(call, "external-name") : undefined,
        ports: call.list("tcp").map((text) => {
          const [port = "", targetPort = port] = text.split(":");
          return {
            name: text.replace(":", "-"),
            port: integer(port),
            protocol: "TCP",
            targetPort: intOrString(targetPort),
            nodePort: intOrString(call.flag("node-port")),
          };
        }),
      },
      status: { loadBalancer: {} },
    }),
  });

function backendOf(text: string) {
  const [name, port] = text.split(":");
  const value = intOrString(port);
  return {
    service: { name, port: typeof value === "number" ? { number: value } : { name: value } },
  };
}

function ingressSpec(call: Invocation) {
  const defaultBackend = call.flag("default-backend");
  if (!defaultBackend && !call.has("rule")) {
    throw new Error(
      "not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)",
    );
  }
  const paths = new Map<string, object[]>();
  const hostsBySecret = new Map<string, string[]>();
  for (const rule of call.flags("rule")) {
    // A rule is `HOST/PATH[*]=SERVICE:PORT[,tls[=SECRET]]`.
    const [, host = "", path, wildcard, backend = "", tls, secret = ""] =
      /^([\w*.-]*)(\/[^=]*?)(\*)?=([\w-]+:[\w-]+)(,tls(?:=([\w.-]+))?)?$/.exec(rule) ?? [];
    if (!path) {
      throw new Error(
        `rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
      );
    }
    const entry = { path, pathType: wildcard ? "Prefix" : "Exact", backend: backendOf(backend) };
    paths.set(host, [...(paths.get(host) ?? []), entry]);
    if (tls) hostsBySecret.set(secret, [...new Set([...(hostsBySecret.get(secret) ?? []), host])]);
  }
  return {
    ingressClassName: call.flag("class"),
    defaultBackend: defaultBackend && backendOf(defaultBackend),
    rules: [...paths].map(([host, paths]) => ({ host: host || undefined, http: { paths } })),
    ...(hostsBySecret.size > 0 && {
      tls: [...hostsBySecret].map(([secret, hosts]) => ({
        hosts: hosts.filter(Boolean),
        secretName: secret || undefined,
      })),
    }),
  };
}

export const networkingCommands: Commands = {
  expose: {
    summary: { en: "Put a Service in front of a workload", zh: "为工作负载创建 Service" },
    usage: "TYPE NAME --port=PORT [--target-port=PORT]",
    flags: `port= target-port= protocol= name= type= selector= labels|l= cluster-ip= filename|f= ${writing}`,
    async run(call) {
      for (const target of await targets(call))
        await createObject(call, serviceFor(call, target), "exposed");
    },
  },
  "create service clusterip": serviceCommand("ClusterIP", "clusterip="),
  "create service nodeport": serviceCommand("NodePort", "node-port="),
  "create service loadbalancer": serviceCommand("LoadBalancer"),
  "create service externalname": serviceCommand(
    "ExternalName",
    "external-name=",
    "--external-name=HOST",
  ),
  "create ingress": generator({
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    usage: "--rule='HOST/PATH*=SERVICE:PORT[,tls[=SECRET]]'",
    flags: "rule= class= default-backend= annotation=",
    failure: "failed to create ingress: ",
    fields: (call) => ({
      metadata: call.has("annotation") ? { annotations: keyValues(call.flags("annotation")) } : {},
      spec: ingressSpec(call),
      status: { loadBalancer: {} },
    }),
  }),
};
