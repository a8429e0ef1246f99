import { newRoute, newServices, newSnapshot } from "@/labs/gateway-api/public/generators";
import { compile } from "@/labs/gateway-api/solution/compile";
import { matchesPath } from "@/labs/gateway-api/solution/matches";
import type { Entry } from "@/labs/gateway-api/solution/model";
import { entryFor } from "@/labs/gateway-api/solution/proxy";
import { generator } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const names = ["a", "b", "c", "d"];
const matches = ["/", "/api", "/api", "/api/v1", "=/api", "=/api/v1"];
const paths = ["/api", "/api/v1", "/api/v1/pods", "/api/v10", "/apis"];

const reasons = {
  winner: {
    en: "It matches, and no other matching route has precedence.",
    zh: "它能匹配，而且其他能匹配的路由都不比它优先。",
  },
  path: {
    en: "Its path doesn't match. `Exact` needs the same path, and `PathPrefix` whole segments.",
    zh: "它的路径不匹配。`Exact` 要求路径完全相同，`PathPrefix` 要求完整的路径段。",
  },
  hostname: {
    en: "It matches, but a hostname without a wildcard wins before paths are compared.",
    zh: "它能匹配，但在比较路径之前，不带通配符的主机名就已经胜出。",
  },
  exact: {
    en: "It matches, but an exact path wins against a prefix.",
    zh: "它能匹配，但精确路径优先于前缀。",
  },
  length: { en: "It matches, but a longer prefix wins.", zh: "它能匹配，但更长的前缀优先。" },
  age: {
    en: "It ties with an older route, which wins.",
    zh: "它与一条更早的路由打成平手，更早的胜出。",
  },
} satisfies Record<string, Text>;

function outcomeOf(entry: Entry, winner: Entry, requested: string): keyof typeof reasons {
  const own = entry.match.path;
  const best = winner.match.path;
  if (entry === winner) return "winner";
  if (!matchesPath(own, requested)) return "path";
  if (entry.hostname !== winner.hostname) return "hostname";
  if (own.type !== best.type) return "exact";
  return own.value === best.value ? "age" : "length";
}

export default generator({
  title: { en: "Which route gets a request", zh: "请求匹配哪条路由" },
  section: "precedence",
  variants: ["hostname", "exact", "length", "age"],
  draw(random, variant) {
    const firstDay = random.int(0, 3);
    const routes = names.map((name, i) =>
      newRoute(`shop/${name}`, [`${random.pick(matches)} -> web`], {
        hostnames: [random.pick(["shop.example", "shop.example", "*.example"])],
        day: 1 + ((firstDay + 3 * i) % 4),
      }),
    );
    const snapshot = newSnapshot({ routes, services: newServices("shop/web") });
    const table = compile(snapshot.gateways[0]!, snapshot);
    const path = random.pick(paths);
    const winner = entryFor(table, { host: "shop.example", port: 80, path });
    if (!winner) return undefined;
    const entries = routes.map((route) => table.entries.find((one) => one.route === route)!);
    const outcomes = entries.map((entry) => outcomeOf(entry, winner, path));
    if (!outcomes.includes(variant)) return undefined;
    return {
      given: [
        {
          caption: { en: "The HTTPRoutes on one listener", zh: "同一个监听器上的 HTTPRoute" },
          columns: [
            { en: "Route", zh: "路由" },
            { en: "Hostname", zh: "主机名" },
            { en: "Match", zh: "匹配条件" },
            { en: "Created", zh: "创建日期" },
          ],
          rows: entries.map(({ route: { metadata }, hostname, match }) => [
            metadata.name,
            `\`${hostname}\``,
            `${match.path.type} \`${match.path.value}\``,
            metadata.creationTimestamp.slice(0, 10),
          ]),
        },
      ],
      prompt: {
        en: `Which route gets a request for \`shop.example${path}\`?`,
        zh: `对 \`shop.example${path}\` 的请求由哪条路由处理？`,
      },
      answer: winner.route.metadata.name,
      options: names.map((value, i) => ({ value, reason: reasons[outcomes[i]!] })),
      keepOrder: true,
    };
  },
});
