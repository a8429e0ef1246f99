import type { Pod } from "@reconcile/api";
import { scene, type Item } from "@/lib/contract/scene";
import { app, inPhase, namespaces, newPod, newPolicy, podsOf } from "../play/fixtures";
import { compile } from "../solution/compile";
import { addressOf, nameOf } from "../solution/objects";
import { attempt, compiled, entriesOf, outcome, type RuleSets } from "./shared/attempts";

const db = newPod("shop/db", "10.0.1.1", { app: "db" });
const migration = newPod("shop/migration", "10.0.2.7", { app: "api" });
const blog = newPod("shop/blog", "10.0.2.7", { app: "blog" });
const policies = [newPolicy("shop/db", app("db"), { ingress: [{ from: [podsOf("api")] }] })];

function podItem(pod: Pod): Item {
  const hasEnded = pod.status?.phase === "Succeeded";
  const label = `${nameOf(pod)} ${addressOf(pod)}${hasEnded ? " Completed" : ""}`;
  return { id: nameOf(pod), label, tone: hasEnded ? "faded" : undefined };
}

export default scene({
  layout: ["pods rules", "client db"],
  links: ["pods > rules", "client > db", "rules - db"],
  places: {
    pods: { kind: "set", label: { en: "Pods in the API server", zh: "API Server 里的 Pod" } },
    rules: { kind: "set", label: { en: "Rules for connections to db", zh: "连向 db 的规则" } },
    client: { kind: "process", label: "10.0.2.7" },
    db: { kind: "store", label: "db" },
  },
  controls: {
    agent: {
      label: { en: "The agent uses", zh: "agent 采信" },
      options: [
        { value: "all", label: { en: "every pod's address", zh: "所有 Pod 的地址" } },
        { value: "owners", label: { en: "only live pods", zh: "只有存活的 Pod" } },
      ],
    },
  },
  run({ show }, { agent }) {
    const rulesWith = (...others: Pod[]): RuleSets => {
      const pods = [db, ...others];
      if (agent === "owners") return compiled(pods, policies);
      return new Map([["n1", compile("n1", { pods, namespaces, policies })]]);
    };

    const first = rulesWith(migration);
    const query = attempt(first, migration, db);
    show(
      {
        en: "A migration with the label app=api runs at 10.0.2.7, and may connect.",
        zh: "带有标签 app=api 的迁移任务运行在 10.0.2.7 上，可以连接 db。",
      },
      {
        pods: [podItem(migration)],
        rules: entriesOf(first),
        client: ["migration"],
        db: outcome(query),
      },
      { send: [{ ...query, from: "client" }] },
    );

    const done = inPhase(migration, "Succeeded");
    show(
      {
        en: "It finishes, and its node frees the address. The pod's status still shows it.",
        zh: "任务结束，节点回收了地址。但 Pod 的 status 里还写着它。",
      },
      { pods: [podItem(done)], rules: entriesOf(rulesWith(done)), client: [], db: [] },
    );

    const last = rulesWith(done, blog);
    const visit = attempt(last, blog, db);
    show(
      visit.lost
        ? {
            en: "A blog gets the address. The rule no longer has it, so the blog is dropped.",
            zh: "名为 blog 的 Pod 拿到了这个地址。规则里已经没有这个地址，blog 的连接被丢弃。",
          }
        : {
            en: "A blog gets the address, and with it the migration's access to the database.",
            zh: "名为 blog 的 Pod 拿到了这个地址，也就继承了迁移任务访问数据库的权限。",
          },
      {
        pods: [done, blog].map(podItem),
        rules: entriesOf(last),
        client: ["blog"],
        db: visit.lost
          ? { note: { en: "the blog stays out", zh: "blog 被挡在外面" }, tone: "ok" }
          : { note: { en: "the blog is in", zh: "blog 连了进来" }, tone: "fail" },
      },
      { send: [{ ...visit, from: "client", tone: visit.lost ? undefined : "fail" }] },
    );
  },
});
