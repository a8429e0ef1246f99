import { scene } from "@/lib/contract/scene";
import { app, named, newPod, newPolicy, podsOf } from "../play/fixtures";
import { attempt, compiled, entriesOf, outcome } from "./shared/attempts";

const api = newPod("shop/api", "10.0.1.1", { app: "api" });
const db = newPod("shop/db", "10.0.2.1", { app: "db" });
const dns = newPod("kube-system/dns", "10.0.2.53", { "k8s-app": "kube-dns" });

const toDb = { to: [podsOf("db")], ports: [{ port: 5432 }] };
const toDns = (protocols: string[]) => ({
  to: [{ namespaceSelector: named("kube-system") }],
  ports: protocols.map((protocol) => ({ protocol, port: 53 })),
});

const versions = [
  {
    egress: [toDb],
    say: {
      en: "The policy allows only db. The DNS query is dropped, so api never learns db's address.",
      zh: "策略只放行了 db。DNS 查询被丢弃，api 根本拿不到 db 的地址。",
    },
  },
  {
    egress: [toDb, toDns(["TCP"])],
    say: {
      en: "You add port 53 without a protocol, which means TCP. The query uses UDP, and is still dropped.",
      zh: "你加上了 53 端口，但没写协议，也就是 TCP。查询走的是 UDP，仍然被丢弃。",
    },
  },
  {
    egress: [toDb, toDns(["TCP", "UDP"])],
    say: {
      en: "With UDP allowed too, the query gets through. Its reply needs no rule.",
      zh: "再放行 UDP，查询就通过了。它的响应不需要另写规则。",
    },
  },
];

export default scene({
  layout: ["dns api db", "rules rules rules"],
  phone: ["dns", "api", "db", "rules"],
  links: ["api > dns", "api > db"],
  places: {
    dns: { kind: "process", label: "CoreDNS 10.0.2.53" },
    api: { kind: "process", label: "api" },
    db: { kind: "store", label: "db 10.0.2.1" },
    rules: {
      kind: "set",
      label: { en: "Rules for connections from api", zh: "api 发起连接的规则" },
    },
  },
  run({ show }) {
    for (const { egress, say } of versions) {
      const ruleSets = compiled([api, db, dns], [newPolicy("shop/api", app("api"), { egress })]);
      const query = attempt(ruleSets, api, dns, "UDP 53");
      show(say, { rules: entriesOf(ruleSets), dns: outcome(query) }, { send: [query] });
      if (query.lost) continue;
      const request = attempt(ruleSets, api, db);
      const connects = {
        en: "Only with DNS allowed can api find db, and use the rule for it.",
        zh: "放行了 DNS，api 才找得到 db，用得上那条放行它的规则。",
      };
      show(connects, { db: outcome(request) }, { send: [request] });
    }
  },
});
