import type * as Zone from "@/labs/dns/solution/zone";
import type * as Cache from "@/labs/dns/solution/cache";
import type * as Compile from "@/labs/network-policy/solution/compile";
import type * as Endpoints from "@/labs/kube-proxy/solution/endpoints";
import type * as Proxier from "@/labs/kube-proxy/solution/proxier";
import type * as Backends from "@/labs/gateway-api/solution/backends";
import { at } from "@/cluster/basics/printers/columns";
import { listStored, podAddresses, pods, services } from "../objects";
import { code, codeList, type Finding, type Probes } from "../probe";
import { createForwarder, watchCalls, watchInstances, watchResults } from "../watch";

/** At its start, CoreDNS asks itself for a random number, to detect forwarding loops. */
const isLoopCheck = (name: string): boolean => /^\d+\.$/.test(name);

function describeAnswer(
  call: string,
  { name, type }: Parameters<typeof Zone.answer>[0],
  { rcode, answers }: ReturnType<typeof Zone.answer>,
): Finding {
  const question = code(`${type} ${name}`);
  const records = answers.length > 0 ? codeList(answers.map(({ data }) => data)) : undefined;
  return {
    call,
    isYes: rcode === "NOERROR",
    en: `Answered ${question} with ${code(rcode)} and ${records ?? "no records"}.`,
    zh: `对 ${question} 的应答是 ${code(rcode)}，${records ? `记录为 ${records}` : "没有记录"}。`,
  };
}

export const network: Probes = {
  "dns/zone.ts": {
    objects: [services, pods],
    attach(file: typeof Zone, { report }) {
      watchResults(file, "answer", (response, [question]) =>
        report(describeAnswer("answer", question, response)),
      );
    },
  },
  "dns/cache.ts": {
    objects: [services, pods],
    attach(file: typeof Cache, { report }) {
      watchInstances(
        file,
        "Cache",
        (cache) =>
          watchResults(cache, "query", (response, [question]) => {
            if (response && !isLoopCheck(question.name))
              report(describeAnswer("query", question, response));
          }),
        (args) =>
          watchCalls(args, 2, ([{ name, type }]) => {
            if (isLoopCheck(name)) return;
            const question = code(`${type} ${name}`);
            report({
              call: "query",
              en: `Asked upstream for ${question}.`,
              zh: `向上游查询了 ${question}。`,
            });
          }),
      );
    },
  },
  "network-policy/compile.ts": {
    objects: [podAddresses],
    attach(file: typeof Compile, { report }) {
      watchResults(file, "compile", ({ isolated, rules }) => {
        for (const { address, direction } of isolated) {
          const own = rules.filter(
            (rule) => rule.address === address && rule.direction === direction,
          );
          const peers = own.flatMap((rule) => rule.peers.map(({ cidr }) => cidr));
          const isYes = peers.length > 0;
          report({
            call: "compile",
            subject: `${direction} ${address}`,
            isYes,
            en: `${direction} of ${code(address)} is ${isYes ? `open to ${codeList(peers)}` : "closed to all pods"}.`,
            zh: `${code(address)} 的 ${direction} ${isYes ? `放行 ${codeList(peers)}` : "不放行任何 Pod"}。`,
          });
        }
      });
    },
  },
  "kube-proxy/endpoints.ts": {
    objects: [podAddresses],
    attach(file: typeof Endpoints, { report }) {
      watchResults(file, "clusterEndpoints", (chosen, [all]) => {
        for (const { ip, port, ready } of all) {
          // The API server is an endpoint too, but no pod.
          if (port === 6443) continue;
          const isYes = chosen.some((endpoint) => endpoint.ip === ip);
          report({
            // `clusterEndpoints` is given, and calls this function.
            call: "usableEndpoints",
            subject: `${ip} ${ready}`,
            isYes,
            en: `${isYes ? "Chose" : "Left out"} ${code(ip)}, which is ${ready ? "ready" : "not ready"}.`,
            zh: `${isYes ? "选用" : "排除"}了${ready ? "已" : "未"}就绪的 ${code(ip)}。`,
          });
        }
      });
    },
  },
  "kube-proxy/proxier.ts": {
    objects: [services, podAddresses],
    attach(file: typeof Proxier, { report }) {
      watchInstances(
        file,
        "Proxier",
        () => {},
        (args) => {
          const node = code(args[0].name);
          const table = createForwarder(args[1]);
          args[1] = table;
          watchResults(table, "set", (_, [address, { port, rules }]) => {
            // The API server's Service is in every cluster.
            if (port.name.startsWith("default/kubernetes:")) return;
            const ips = new Set(rules.flatMap(({ to = [] }) => to.map(({ ip }) => ip)));
            report({
              call: "syncProxyRules",
              en: `On ${node}, set ${code(address)} to ${ips.size > 0 ? `forward to ${codeList(ips)}` : "refuse connections"}.`,
              zh: `在 ${node} 上写入了 ${code(address)} 的规则：${ips.size > 0 ? `转发到 ${codeList(ips)}` : "不接受连接"}。`,
            });
          });
          watchResults(table, "delete", (_, [address]) =>
            report({
              call: "syncProxyRules",
              en: `On ${node}, deleted the rules for ${code(address)}.`,
              zh: `在 ${node} 上删除了 ${code(address)} 的规则。`,
            }),
          );
        },
      );
    },
  },
  "gateway-api/backends.ts": {
    objects: [
      listStored(
        "HTTPRoute",
        "gateway.networking.k8s.io/httproutes/default",
        at("Conditions", ".status.parents[*].conditions[*].reason"),
      ),
      pods,
    ],
    attach(file: typeof Backends, { report }) {
      watchResults(file, "resolveBackend", ({ namespace, name, reason }) => {
        const backend = code(`${namespace}/${name}`);
        const isYes = reason === "ResolvedRefs";
        report({
          call: "resolveBackend",
          subject: backend,
          isYes,
          en: `${isYes ? "Accepted" : "Refused"} the backend ${backend}: ${code(reason)}.`,
          zh: `${isYes ? "接受" : "拒绝"}了后端 ${backend}：${code(reason)}。`,
        });
      });
    },
  },
};
