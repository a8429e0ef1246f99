import { frozen, requireThis } from "@/labs/world/testing/given";
import { intercepted } from "../play/network";
import { allows, blockOf, keyOf, MemoryFirewall } from "../starter/firewall";
import type { Isolation, Rule, RuleSet } from "../starter/firewall";
import { directions } from "../starter/objects";
import { play, survivesChurn } from "./simulated";
import type { Builder, Context } from "./student";

const db: Isolation = { direction: "Ingress", address: "10.0.1.1" };
const guest: Isolation = { direction: "Egress", address: "10.0.1.2" };
const dbOut: Isolation = { ...db, direction: "Egress" };
const [a, b, c, d] = ["10.0.2.1", "10.0.2.2", "10.0.2.3", "10.0.2.4"] as const;

const rule = (local: Isolation, ...peers: string[]): Rule => ({
  ...local,
  peers: peers.map(blockOf),
  policy: "shop/db",
});
const entries = (isolated: Isolation[], ...rules: Rule[]): RuleSet => frozen({ isolated, rules });
const keysOf = ({ isolated, rules }: RuleSet) => [...isolated, ...rules].map(keyOf).sort();

const probes = directions.flatMap((direction) =>
  [db.address, guest.address].flatMap((local) =>
    [a, b, c, d].map((peer) => {
      const [from, to] = direction === "Ingress" ? [peer, local] : [local, peer];
      return { direction, packet: { from, to, protocol: "TCP", port: 5432 } };
    }),
  ),
);
const verdictsOf = (ruleSet: RuleSet) =>
  probes.map(({ direction, packet }) => allows(ruleSet, direction, packet));

function firewallWith({ isolated, rules }: RuleSet): MemoryFirewall {
  const firewall = new MemoryFirewall();
  for (const entry of isolated) firewall.isolate(entry);
  for (const entry of rules) firewall.addRule(entry);
  return firewall;
}

/**
 * Runs `update`, and checks the firewall after each write and at the end. Returns the writes.
 * @param fault decides whether a write fails
 */
function checkedUpdate(
  t: Context,
  firewall: MemoryFirewall,
  wanted: RuleSet,
  fault?: (method: string) => "refused" | "lost-response" | undefined,
): string[] {
  const old = firewall.list();
  const before = verdictsOf(old);
  const after = verdictsOf(wanted);
  const [was, will] = [old, wanted].map((ruleSet) => `\`${keysOf(ruleSet).join("; ") || "–"}\``);
  const story = {
    en: `The firewall had ${was}, and should get ${will}.`,
    zh: `防火墙原有的条目是 ${was}，目标是 ${will}。`,
  };
  const writes: string[] = [];
  let hasFailed = false;
  const watched = intercepted(firewall, (method, entry, write) => {
    const failure = fault?.(method);
    if (failure !== "refused") write();
    writes.push(`${method}(${entry})`);
    const now = verdictsOf(firewall.list());
    const wrong = now.findIndex((verdict, i) => verdict !== before[i] && verdict !== after[i]);
    if (wrong >= 0) {
      const { from, to } = probes[wrong]!.packet;
      t.fail({
        en: `${story.en} After \`${writes.at(-1)}\`, it ${now[wrong] ? "allowed" : "dropped"} a connection from ${from} to ${to}, which both ${now[wrong] ? "drop" : "allow"}.`,
        zh: `${story.zh}执行 \`${writes.at(-1)}\` 之后，它${now[wrong] ? "放行" : "丢弃"}了从 ${from} 到 ${to} 的连接，而新旧条目都会${now[wrong] ? "丢弃" : "放行"}这条连接。`,
      });
    }
    hasFailed ||= failure !== undefined;
    if (failure) throw new Error("the write has failed");
  });
  try {
    t.student.update.update(requireThis(t, watched), wanted);
  } catch (error) {
    if (hasFailed) return writes;
    throw error;
  }
  t.expect(keysOf(firewall.list()), {
    en: `${story.en} \`update\` returned without an error, but the entries are wrong.`,
    zh: `${story.zh}\`update\` 正常返回了，但条目不对。`,
  }).toEqual(keysOf(wanted));
  return writes;
}

export function updatesTests(lab: Builder): void {
  lab.test(
    "updates.no-leak",
    {
      en: "The database stays closed while its rules change",
      zh: "规则变化期间，数据库始终不对外开放",
    },
    (t) =>
      play(
        t,
        true,
        {
          en: "Pods start one by one: blog, db, and two with app=api.",
          zh: "Pod 依次启动：blog、db，以及两个 app=api 的 Pod。",
        },
        [
          (cluster) => cluster.start("blog", "web", "10.0.2.3"),
          (cluster) => cluster.start("db", "db", "10.0.1.1"),
          (cluster) => cluster.start("api-1", "api", "10.0.2.1"),
          (cluster) => cluster.start("api-2", "api", "10.0.2.2"),
        ],
      ),
  );

  lab.test(
    "updates.replace",
    {
      en: "A client that stays allowed is never dropped",
      zh: "前后都被允许的客户端，中途不会被丢弃",
    },
    (t) => {
      const onPort = (port: number) => ({
        ...rule(db, d),
        ports: { protocol: "TCP", first: port, last: port },
      });
      const firewall = firewallWith(entries([db], rule(db, a, b), onPort(80)));
      checkedUpdate(t, firewall, entries([db], rule(db, a, c), onPort(5432)));
    },
  );

  lab.test(
    "updates.small-change",
    {
      en: "A rule is replaced if any of its fields changes",
      zh: "规则的任何字段变了，都要替换它",
    },
    (t) => {
      const cidr = "10.0.2.0/24";
      const ports = { protocol: "TCP", first: 5432, last: 5432 };
      const old: Rule = { ...rule(db), peers: [{ cidr }], ports };
      const changes: Partial<Rule>[] = [
        { peers: [{ cidr, except: [`${b}/32`] }] },
        { ports: { ...ports, protocol: "UDP" } },
        { ports: { ...ports, last: 5433 } },
        { policy: "shop/renamed" },
      ];
      for (const change of changes)
        checkedUpdate(t, firewallWith(entries([db], old)), entries([db], { ...old, ...change }));
    },
  );

  lab.test(
    "updates.first-policy",
    {
      en: "A pod's first policy doesn't interrupt its clients",
      zh: "Pod 的第一条策略不会中断它的客户端",
    },
    (t) => {
      const firewall = firewallWith(entries([]));
      checkedUpdate(t, firewall, entries([db], rule(db, a), rule(db, b)));
      checkedUpdate(t, firewall, entries([db, dbOut], rule(db, a), rule(db, b), rule(dbOut, c)));
    },
  );

  lab.test(
    "updates.last-policy",
    {
      en: "Deleting the last policy doesn't interrupt them either",
      zh: "删除最后一条策略同样不会中断客户端",
    },
    (t) => {
      const firewall = firewallWith(entries([db, dbOut], rule(db, a), rule(dbOut, b)));
      checkedUpdate(t, firewall, entries([dbOut], rule(dbOut, b)));
      checkedUpdate(t, firewall, entries([]));
    },
  );

  lab.test(
    "updates.only-changes",
    { en: "Entries that stay are not written again", zh: "不变的条目不会被重写" },
    (t) => {
      const firewall = firewallWith(entries([db, guest], rule(db, a, b), rule(guest, c)));
      const added = rule(guest, d);
      const wanted = entries([guest, db], added, rule(guest, c), rule(db, b, a));
      t.expect(checkedUpdate(t, firewall, wanted), {
        en: "One rule is new. The other entries and their peers have only changed their order. The wrong writes were made.",
        zh: "只新增了一条规则，其余条目及其对端只是顺序变了。执行的写入不对。",
      }).toEqual([`addRule(${keyOf(added)})`]);
    },
  );

  lab.test(
    "updates.any-failure",
    {
      en: "A failed write leaves no gap, and a retry finishes the work",
      zh: "写入失败不会留下空档，重试能完成剩下的工作",
    },
    (t) =>
      t.failEachCall(
        (calls) => {
          const firewall = firewallWith(entries([db, dbOut], rule(db, a, b), rule(dbOut, c)));
          const wanted = entries([db, guest], rule(db, a, c), rule(guest, d));
          for (let attempt = 0; attempt < 2; attempt++)
            checkedUpdate(t, firewall, wanted, (method) => calls.next(`firewall.${method}`));
        },
        { lostResponses: /firewall/ },
      ),
  );

  lab.test(
    "updates.random",
    {
      en: "No gap opens, whenever writes fail and agents crash",
      zh: "无论写入何时失败、agent 何时崩溃，都不出现空档",
    },
    (t) => t.seeds(2, (seed) => survivesChurn(t, seed, true)),
  );
}
