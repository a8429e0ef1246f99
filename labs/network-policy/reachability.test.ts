/**
 * The rules of Kubernetes' NetworkPolicy e2e suite (test/e2e/network/netpol/network_policy.go), with
 * one test for each of its 48 cases. A test tries all pairs of nine pods, through firewalls that
 * keep their entries between its steps. A pod's connection to itself is left out, as it is there.
 */
import { metaNamespaceKeyFunc, type LabelSelector } from "@reconcile/api";
import { expect, it } from "vitest";
import * as fixtures from "./play/fixtures";
import { droppedAt } from "./play/network";
import { syncNode } from "./solution/agent";
import { blockOf, MemoryFirewall } from "./solution/firewall";
import { addressOf, nameOf } from "./solution/objects";
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from "./solution/objects";

const { app, named, newNamespace, newPod, newPolicy, nodes, podsOf, relabeled } = fixtures;

const declared = [
  { name: "http", containerPort: 8080 },
  { name: "admin", containerPort: 9000 },
];
const namespaces = ["home", "ally", "alien"].map((name) => newNamespace(name, { side: name }));
const pods = namespaces.flatMap((namespace, i) =>
  ["db", "api", "web"].map((name, j) =>
    newPod(
      `${nameOf(namespace)}/${name}`,
      `10.0.${1 + ((i + j) % 2)}.${1 + 3 * i + j}`,
      { app: name },
      declared,
    ),
  ),
);
const addressByName = new Map(pods.map((pod) => [metaNamespaceKeyFunc(pod), addressOf(pod)]));

/** Whether a connection is dropped, for pods named `namespace/name`. */
type Drops = (from: string, to: string) => boolean;

const has = (pattern: string, name: string) => new RegExp(`^(${pattern})$`).test(name);
const nothing: Drops = () => false;
/** The pods accept only these clients. Both are regular expressions. */
const accept =
  (servers: string, clients = ""): Drops =>
  (from, to) =>
    has(servers, to) && !has(clients, from);
/** The pods reach only these servers. */
const reach =
  (clients: string, servers = ""): Drops =>
  (from, to) =>
    has(clients, from) && !has(servers, to);
const both =
  (...all: Drops[]): Drops =>
  (from, to) =>
    all.some((one) => one(from, to));

interface Step {
  /** A step without policies keeps those of the step before. */
  readonly policies?: NetworkPolicy[];
  /** A namespace or a pod that has the label `marked=yes` in this step. */
  readonly mark?: string;
  readonly on?: string;
  readonly drops: Drops;
}

function holds(title: string, ...steps: Step[]): void {
  it(title, () => {
    const firewalls = nodes.map((node) => [node, new MemoryFirewall()] as const);
    let policies: NetworkPolicy[] = [];
    for (const { mark, on = "TCP/8080", drops, ...step } of steps) {
      policies = step.policies ?? policies;
      const withMark = <T extends (typeof pods)[0] | (typeof namespaces)[0]>(one: T) =>
        metaNamespaceKeyFunc(one) === mark ? relabeled(one, { marked: "yes" }) : one;
      const cluster = { policies, pods: pods.map(withMark), namespaces: namespaces.map(withMark) };
      for (const [node, firewall] of firewalls) syncNode(node, cluster, firewall);
      const ruleSets = new Map(firewalls.map(([node, firewall]) => [node, firewall.list()]));
      const [protocol = "", port] = on.split("/");
      const wrong = [...addressByName].flatMap(([source, from]) =>
        [...addressByName].flatMap(([target, to]) => {
          const isDropped = !!droppedAt(ruleSets, { from, to, protocol, port: Number(port) });
          return from === to || isDropped === drops(source, target) ? [] : `${source} > ${target}`;
        }),
      );
      expect(wrong, on).toEqual([]);
    }
  });
}

let count = 0;
const policy = (selector: LabelSelector, spec: fixtures.Spec, namespace = "home") =>
  newPolicy(`${namespace}/policy-${++count}`, selector, spec);
const intoDb = (from: NetworkPolicyPeer[], ...ports: NetworkPolicyPort[]) =>
  policy(app("db"), { ingress: [{ from, ports }] });
const outOfDb = (...to: NetworkPolicyPeer[]) => policy(app("db"), { egress: [{ to }] });
const expression = (key: string, operator: "In" | "NotIn", ...values: string[]): LabelSelector => ({
  matchExpressions: [{ key, operator, values }],
});

const db = "home/db";
const home = "home/.*";
const ally = { namespaceSelector: { matchLabels: { side: "ally" } } };
const away = { namespaceSelector: expression("side", "NotIn", "home") };
const marked = { matchLabels: { marked: "yes" } };
const noIngress = policy({}, { ingress: [] });
const allIngress = policy({}, { ingress: [{}] });
const sealed = policy({}, { ingress: [], egress: [] });

for (const protocol of ["TCP", "UDP", "SCTP"]) {
  const on = `${protocol}/9000`;
  holds(`an empty policy closes a namespace to ${protocol}`, {
    policies: [noIngress],
    on,
    drops: accept(home),
  });
  holds(`one ${protocol} port opens to one namespace`, {
    policies: [intoDb([ally], { protocol, port: 9000 })],
    on,
    drops: accept(db, "ally/.*"),
  });
  holds(`one pod of another namespace gets in over ${protocol}`, {
    policies: [intoDb([{ ...ally, ...podsOf("db") }])],
    on,
    drops: accept(db, "ally/db"),
  });
}

const clientsByPeers: [title: string, from: NetworkPolicyPeer[], clients: string][] = [
  ["a pod selector stays in the policy's namespace", [podsOf("api")], "home/api"],
  [
    "a pod selector may be an expression",
    [{ podSelector: expression("app", "In", "api") }],
    "home/api",
  ],
  ["several pod selectors add up", [podsOf("api"), podsOf("web")], "home/(api|web)"],
  ["an empty namespace selector admits every pod", [{ namespaceSelector: {} }], ".*"],
  ["selecting another namespace shuts out one's own", [ally], "ally/.*"],
  [
    "a namespace selector may be an expression",
    [{ namespaceSelector: expression("side", "In", "ally") }],
    "ally/.*",
  ],
  [
    "a namespace can be selected by its name label",
    [{ namespaceSelector: named("ally") }],
    "ally/.*",
  ],
  ["selectors in two peers are alternatives", [away, podsOf("api")], "al.*|home/api"],
  ["selectors in one peer must both match", [{ ...away, ...podsOf("api") }], "al.*/api"],
  [
    "both selectors of a peer may match several values",
    [{ ...away, podSelector: expression("app", "In", "api", "web") }],
    "al.*/(api|web)",
  ],
];
for (const [title, from, clients] of clientsByPeers)
  holds(title, { policies: [intoDb(from)], drops: accept(db, clients) });

holds("an empty policy for both directions seals a namespace", {
  policies: [sealed],
  drops: both(accept(home), reach(home)),
});
holds("a second policy opens one pod of a closed namespace", {
  policies: [noIngress, intoDb([{ namespaceSelector: {}, podSelector: {} }])],
  drops: accept("home/(api|web)"),
});
holds("an empty pod selector admits only the namespace's pods", {
  policies: [policy({}, { ingress: [{ from: [{ podSelector: {} }] }] })],
  drops: accept(home, home),
});
holds(
  "an empty rule admits everybody on every port",
  { policies: [allIngress], drops: nothing },
  { on: "TCP/9000", drops: nothing },
);

const adminPort = intoDb([ally], { port: 9000 });
holds(
  "a second policy for the same pod opens a second port",
  { policies: [adminPort], on: "TCP/9000", drops: accept(db, "ally/.*") },
  { drops: accept(db) },
  { policies: [adminPort, intoDb([ally], { port: 8080 })], drops: accept(db, "ally/.*") },
);
holds(
  "a named port opens only its number",
  {
    policies: [policy({}, { ingress: [{ ports: [{ port: "admin" }] }] })],
    on: "TCP/9000",
    drops: nothing,
  },
  { drops: accept(home) },
);
holds(
  "a named port opens only to the rule's peers",
  { policies: [intoDb([ally], { port: "http" })], drops: accept(db, "ally/.*") },
  { on: "TCP/9000", drops: accept(db) },
);
holds(
  "egress may name the destination's port",
  { policies: [policy({}, { egress: [{ ports: [{ port: "http" }] }] })], drops: nothing },
  { on: "TCP/9000", drops: reach(home) },
);
holds(
  "a protocol without a port opens only that protocol",
  { policies: [intoDb([], { protocol: "TCP" })], drops: nothing },
  { on: "UDP/8080", drops: accept(db) },
);
holds("a UDP port doesn't open to TCP", {
  policies: [intoDb([], { protocol: "UDP", port: 8080 })],
  drops: accept(db),
});
holds("an SCTP port doesn't open a closed namespace to TCP", {
  policies: [noIngress, intoDb([], { protocol: "SCTP", port: 8080 })],
  drops: accept(home),
});
holds("a policy that has only SCTP rules still isolates", {
  policies: [intoDb([], { protocol: "SCTP", port: 9000 })],
  drops: accept(db),
});

for (const [field, drops] of [
  ["ingress", accept(home)],
  ["egress", reach(home)],
] as const) {
  const narrow = policy({}, { [field]: [{ ports: [{ port: 9000 }] }] });
  holds(
    `a policy for all ${field} outweighs a narrow one`,
    { policies: [narrow], drops },
    { policies: [narrow, policy({}, { [field]: [{}] })], drops: nothing },
  );
}

holds(
  "a changed policy takes effect",
  { policies: [allIngress], drops: nothing },
  { policies: [{ ...allIngress, spec: noIngress.spec }], drops: accept(home) },
);
holds(
  "a deleted policy has no more effect",
  { policies: [sealed], drops: both(accept(home), reach(home)) },
  { policies: [], drops: nothing },
);
holds(
  "a new label lets a namespace in",
  { policies: [intoDb([{ namespaceSelector: marked }])], drops: accept(db) },
  { mark: "ally", drops: accept(db, "ally/.*") },
);
holds(
  "a new label lets a pod in",
  { policies: [intoDb([{ podSelector: marked }])], drops: accept(db) },
  { mark: "home/api", drops: accept(db, "home/api") },
);
holds(
  "a new label isolates a pod",
  { policies: [policy(marked, { ingress: [] })], drops: nothing },
  { mark: db, drops: accept(db) },
);

holds("one pod's egress can be closed", {
  policies: [policy(app("db"), { egress: [] })],
  drops: reach(db),
});
holds("a namespace's egress can be closed", {
  policies: [policy({}, { egress: [] })],
  drops: reach(home),
});
holds("egress opens to one pod of another namespace", {
  policies: [outOfDb({ ...ally, ...podsOf("db") })],
  drops: reach(db, "ally/db"),
});
holds("egress can exclude a namespace by its name label", {
  policies: [
    outOfDb({ namespaceSelector: expression("kubernetes.io/metadata.name", "NotIn", "ally") }),
  ],
  drops: reach(db, "(home|alien)/.*"),
});
holds(
  "one policy can restrict both directions",
  {
    policies: [
      policy(app("db"), {
        ingress: [{ from: [podsOf("api")] }],
        egress: [{ ports: [{ port: 8080 }] }],
      }),
    ],
    drops: accept(db, "home/api"),
  },
  { on: "TCP/9000", drops: both(accept(db, "home/api"), reach(db)) },
);

const fromDb = { ingress: [{ from: [{ namespaceSelector: named("home"), ...podsOf("db") }] }] };
holds("a server's consent doesn't override the client's egress rules", {
  policies: [
    outOfDb({ ...ally, ...podsOf("db") }),
    policy(app("db"), fromDb, "ally"),
    policy(app("api"), fromDb, "ally"),
  ],
  drops: both(reach(db, "ally/db"), accept("ally/(db|api)", db)),
});
holds(
  "closing a pod's ingress leaves its egress open",
  { policies: [outOfDb()], drops: nothing },
  { policies: [outOfDb(), policy(app("db"), { ingress: [] })], drops: accept(db) },
);

const blockFor = (name: string) => blockOf(addressByName.get(name)!);
const notApi = outOfDb({ ipBlock: { cidr: "10.0.0.0/8", except: [blockFor("home/api").cidr] } });
const onlyApi = outOfDb({ ipBlock: blockFor("home/api") });
const dbToApi: Drops = (from, to) => from === db && to === "home/api";
holds("a block may hold a pod's address", {
  policies: [outOfDb({ ipBlock: blockFor("ally/api") })],
  drops: reach(db, "ally/api"),
});
holds("an exception takes an address out of its block", { policies: [notApi], drops: dbToApi });
holds(
  "an address that one block excepts can be allowed by another",
  { policies: [notApi], drops: dbToApi },
  { policies: [{ ...notApi, spec: onlyApi.spec }], drops: reach(db, "home/api") },
  { policies: [notApi, onlyApi], drops: nothing },
);
