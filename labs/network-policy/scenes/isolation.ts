import { scene } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { app, newPod, newPolicy, podsOf } from "../play/fixtures";
import type { NetworkPolicy } from "../solution/objects";
import { attempt, compiled, entriesOf, outcome } from "./shared/attempts";

const db = newPod("shop/db", "10.0.1.1", { app: "db" });
const api = newPod("shop/api", "10.0.2.1", { app: "api" });
const monitor = newPod("shop/monitor", "10.0.2.2", { app: "monitor" });
const allow = (client: string, port: number) =>
  newPolicy(`shop/${client}`, app("db"), {
    ingress: [{ from: [podsOf(client)], ports: [{ port }] }],
  });

export default scene({
  layout: ["api db monitor", "rules rules rules"],
  phone: ["api", "db", "monitor", "rules"],
  links: ["api > db", "monitor > db"],
  places: {
    api: { kind: "process", label: "api 10.0.2.1" },
    db: { kind: "store", label: "db" },
    monitor: { kind: "process", label: "monitor 10.0.2.2" },
    rules: { kind: "set", label: { en: "Rules for connections to db", zh: "连向 db 的规则" } },
  },
  run({ show }) {
    function step(say: Text, policies: NetworkPolicy[]): void {
      const ruleSets = compiled([db, api, monitor], policies);
      const query = attempt(ruleSets, api, db);
      const scrape = attempt(ruleSets, monitor, db, "TCP 9187");
      show(
        say,
        { rules: entriesOf(ruleSets), api: outcome(query), monitor: outcome(scrape) },
        { send: [query, scrape] },
      );
    }
    step(
      {
        en: "No policy selects db, so both clients connect.",
        zh: "没有策略选中 db，两个客户端都能连通。",
      },
      [],
    );
    step(
      {
        en: "You allow the monitor, which could connect already. The policy's only real effect is to isolate db, so api is dropped.",
        zh: "你放行了本来就能连通的 monitor。这条策略唯一的实际效果是隔离了 db，于是 api 被丢弃。",
      },
      [allow("monitor", 9187)],
    );
    step(
      {
        en: "A second policy allows api. db is isolated already, so this one only adds a rule.",
        zh: "第二条策略放行 api。db 已经被隔离，所以这条策略只是多加一条规则。",
      },
      [allow("monitor", 9187), allow("api", 5432)],
    );
  },
});
