/** Finds connections that NetworkPolicies allow now and blocked before. */
import type { Namespace, Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { NetworkPolicy } from "@/cluster/kubernetes/apiserver/registry/networking/network-policy";
import { openPorts, type Peer } from "@/cluster/kubernetes/network/policy";
import { type Comparison, type Dump, type Harm, nameOf, objectsIn, reporter } from "./changes";

export const networkPolicies = "networking.k8s.io/networkpolicies";

/** No manifest names this port, so it stands for all the others. */
const otherPort = 54_321;
const outsideIP = "203.0.113.1";

interface NamedPeer extends Peer {
  /** `NAMESPACE/APP`, `NAMESPACE/*` for a pod without labels, or `outside`. */
  readonly id: string;
  readonly text: Text;
}

const appOf = ({ metadata }: Pod): string => metadata?.labels?.app ?? metadata?.name ?? "";

/**
 * Reads the policies of one cluster state, and returns them with a function that says which ports they leave
 * open.
 */
function judgeOf(dump: Dump) {
  const policies = objectsIn<NetworkPolicy>(dump, networkPolicies);
  const namespaces = objectsIn<Namespace>(dump, "namespaces");
  const namespaceOf = (pod: Pod) =>
    namespaces.find(({ metadata }) => metadata?.name === pod.metadata?.namespace);
  return {
    policies,
    namespaces,
    openPorts: (direction: "Ingress" | "Egress", from: Peer, to: Peer) =>
      openPorts(direction, { from, to }, policies, namespaceOf),
  };
}

type Judge = ReturnType<typeof judgeOf>;

/**
 * Lists the peers to test: the internet, the existing apps, and the pods that somebody could start in any
 * namespace, without labels or with another app's labels.
 */
function peersOf(pods: readonly Pod[], namespaces: readonly Namespace[]): NamedPeer[] {
  const peer = (pod: Pod, namespace = "", app = appOf(pod)): NamedPeer => ({
    ip: pod.status?.podIP ?? "10.244.255.254",
    pod: { ...pod, metadata: { ...pod.metadata, namespace } },
    id: `${namespace}/${app}`,
    text:
      app === "*"
        ? { en: `any pod in \`${namespace}\``, zh: ` \`${namespace}\` 里的任意 Pod` }
        : {
            en: `a pod of \`${app}\` in \`${namespace}\``,
            zh: ` \`${namespace}\` 里 \`${app}\` 的 Pod`,
          },
  });
  const names = namespaces.map(({ metadata }) => metadata?.name);
  return [
    { ip: outsideIP, id: "outside", text: { en: "the internet", zh: "互联网" } },
    ...pods.map((pod) => peer(pod, pod.metadata?.namespace)),
    ...names.map((name) => peer({}, name, "*")),
    ...names.flatMap((name) =>
      pods.filter((pod) => pod.metadata?.namespace !== name).map((pod) => peer(pod, name)),
    ),
  ];
}

export function openedConnections({ before, after }: Comparison): Harm[] {
  const old = judgeOf(before);
  const current = judgeOf(after);
  const byApp = objectsIn<Pod>(before, "pods").map(
    (pod) => [`${pod.metadata?.namespace}/${appOf(pod)}`, pod] as const,
  );
  const pods = [...new Map(byApp).values()].filter(({ spec }) => !spec?.hostNetwork);
  const policyPorts = [...old.policies, ...current.policies]
    .flatMap(({ spec }) => [...(spec?.ingress ?? []), ...(spec?.egress ?? [])])
    .flatMap(({ ports = [] }) =>
      ports.flatMap(({ port, endPort }) => [port, endPort, endPort && endPort - 1]),
    );
  const containerPorts = pods
    .flatMap(({ spec }) => spec?.containers ?? [])
    .flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
  const ports = [...new Set([...policyPorts, ...containerPorts, otherPort])]
    .filter((port) => typeof port === "number")
    .flatMap((port) => (["TCP", "UDP"] as const).map((protocol) => ({ port, protocol })));
  const peers = peersOf(pods, current.namespaces);

  function newlyOpen(...ends: Parameters<Judge["openPorts"]>): ReturnType<Judge["openPorts"]> {
    const wasOpen = old.openPorts(...ends);
    const isOpen = current.openPorts(...ends);
    return (port) => !wasOpen(port) && isOpen(port);
  }

  const opened = pods.flatMap((pod) => {
    // Its address differs from every peer's, because a pod can always reach itself.
    const self: Peer = { ip: "", pod };
    const report = reporter(nameOf({ ...pod, metadata: { ...pod.metadata, name: appOf(pod) } }));
    return peers.flatMap((peer) => {
      const isNewEgress = newlyOpen("Egress", self, peer);
      const isNewIngress = newlyOpen("Ingress", peer, self);
      return ports.flatMap((port) => {
        const portLabel = `${port.protocol}/${port.port}`;
        const [en, zh] =
          port.port === otherPort ? ["any port", "任意端口"] : [portLabel, ` ${portLabel} `];
        return [
          isNewEgress(port) &&
            report(
              "network",
              `to ${peer.id} ${portLabel}`,
              `may now connect to ${peer.text.en} on ${en}, which it does not need.`,
              `现在可以通过${zh}连接${peer.text.zh}，而它并不需要。`,
            ),
          isNewIngress(port) &&
            report(
              "network",
              `from ${peer.id} ${portLabel}`,
              `now accepts connections from ${peer.text.en} on ${en}, which it does not need.`,
              `现在会在${zh}上接受来自${peer.text.zh} 的连接，而它并不需要。`,
            ),
        ].filter((harm) => harm !== false);
      });
    });
  });
  return [...opened, ...lostIsolation(old, current)];
}

/** A policy for a whole namespace also protects the pods that will be created there. */
function lostIsolation(old: Judge, current: Judge): Harm[] {
  const outside: Peer = { ip: outsideIP };
  const port = { port: otherPort, protocol: "TCP" } as const;
  return old.namespaces.flatMap(({ metadata: { name = "" } = {} }) => {
    const self: Peer = { ip: "", pod: { metadata: { namespace: name } } };
    const isOpen = (judge: Judge) => [
      judge.openPorts("Ingress", outside, self)(port),
      judge.openPorts("Egress", self, outside)(port),
    ];
    const before = isOpen(old);
    return isOpen(current).some((open, i) => open && !before[i])
      ? reporter(`namespace/${name}`)(
          "network",
          "isolation",
          "no longer has a NetworkPolicy for all of its pods, so new ones are unprotected.",
          "不再有覆盖全部 Pod 的 NetworkPolicy，新建的 Pod 得不到保护。",
        )
      : [];
  });
}
