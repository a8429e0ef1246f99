import { checkReturnType, numberType } from "@/labs/world/testing/return-type";
import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { newMatch, newRoute } from "../play/fixtures";
import type { ValueMatch } from "../starter/api";
import type { Entry } from "../starter/model";
import type { Builder, Context } from "./student";

/** The parts of an entry that decide its precedence. */
export interface Ranked {
  readonly hostname?: string;
  readonly path?: string;
  readonly method?: string;
  readonly headers?: number;
  readonly queryParams?: number;
  readonly day?: number;
  readonly route?: string;
  readonly ruleIndex?: number;
}

const values = (count: number): ValueMatch[] =>
  Array.from({ length: count }, (_, i) => ({ type: "Exact", name: `n${i}`, value: "yes" }));

export function entryOf(ranked: Ranked): Entry {
  const { hostname = "*", path = "/", method, headers, queryParams, day = 5 } = ranked;
  const match = newMatch(path, {
    ...(method && { method }),
    ...(headers && { headers: values(headers) }),
    ...(queryParams && { queryParams: values(queryParams) }),
  });
  const route = newRoute(ranked.route ?? "shop/web", [], { day, parents: [] });
  const ruleIndex = ranked.ruleIndex ?? 0;
  return frozen({ listener: "http", hostname, match, backends: [], route, ruleIndex });
}

function expectPaths(t: Context, match: string, paths: Record<string, boolean>): void {
  const { path } = frozen(newMatch(match));
  for (const [requested, expected] of Object.entries(paths)) {
    t.expect(t.student.matches.matchesPath(path, requested), {
      en: `\`matchesPath\` gave the wrong result for ${path.type} ${path.value} and the request ${requested}.`,
      zh: `匹配规则是 ${path.type} ${path.value}，请求是 ${requested}，\`matchesPath\` 的结果不对。`,
    }).toBe(expected);
  }
}

const shown = (ranked: Ranked) =>
  Object.entries(ranked)
    .map(([key, value]) => `${key} ${String(value).replace(/^=(.*)/, "$1 (Exact)")}`)
    .join(", ")
    .replace("day ", "creationTimestamp 2026-01-0") || "path /";

/** In each pair, the first entry must win. */
function expectWinners(t: Context, ...pairs: [Ranked, Ranked][]): void {
  const { byPrecedence } = t.student.matches;
  for (const [winner, loser] of pairs) {
    const a = entryOf(winner);
    const b = entryOf(loser);
    const forward = checkReturnType(t, "byPrecedence", numberType, byPrecedence(a, b));
    const backward = checkReturnType(t, "byPrecedence", numberType, byPrecedence(b, a));
    expectEach(
      t,
      [Math.sign(forward), Math.sign(backward)],
      {
        en: `Entry a (${shown(winner)}) should come before entry b (${shown(loser)})`,
        zh: `表项 a（${shown(winner)}）应当排在表项 b（${shown(loser)}）之前`,
      },
      nameCases(["a, b", "b, a"], {
        en: "The sign of `byPrecedence(#)`",
        zh: "`byPrecedence(#)` 的正负号",
      }),
    ).toEqual([-1, 1]);
  }
}

export function matchesTests(lab: Builder): void {
  lab.test(
    "matches.exact",
    { en: "An exact path matches only itself", zh: "精确路径只匹配它自己" },
    (t) => {
      expectPaths(t, "=/cart", {
        "/cart": true,
        "/cart/": false,
        "/cart/1": false,
        "/Cart": false,
      });
      expectPaths(t, "=/cart/", { "/cart/": true, "/cart": false });
    },
  );

  lab.test(
    "matches.prefix",
    { en: "A prefix matches whole segments", zh: "前缀按完整的路径段匹配" },
    (t) => {
      expectPaths(t, "/cart", { "/cart": true, "/cart/": true, "/cart/1/2": true, "/": false });
      expectPaths(t, "/cart", { "/cartoons": false, "/my/cart/1": false, "/Cart": false });
      expectPaths(t, "/v1.0/a", { "/v1.0/a/b": true, "/v1x0/a": false, "/v1.0": false });
    },
  );

  lab.test(
    "matches.slash",
    { en: "A prefix's last slash is ignored", zh: "前缀末尾的斜杠不起作用" },
    (t) => {
      expectPaths(t, "/cart/", { "/cart": true, "/cart/1": true, "/cartoons": false });
      expectPaths(t, "/", { "/": true, "/cart/1": true });
    },
  );

  lab.test(
    "matches.path",
    { en: "An exact path wins, and then the longest", zh: "精确路径优先，其次是最长的路径" },
    (t) =>
      expectWinners(
        t,
        [{ path: "/cart" }, { path: "/" }],
        [{ path: "/cart" }, { path: "/a/b" }],
        [{ path: "=/cart" }, { path: "/cart" }],
        [{ path: "=/cart" }, { path: "/cart/" }],
      ),
  );

  lab.test(
    "matches.hostname",
    { en: "The hostname counts before the path", zh: "先比主机名，再比路径" },
    (t) =>
      expectWinners(
        t,
        [{ hostname: "shop.example" }, { hostname: "*.example", path: "=/cart" }],
        [{ hostname: "a.example" }, { hostname: "*.example", path: "=/cart" }],
        [{ hostname: "*.eu.example" }, { hostname: "*.example", path: "=/cart" }],
        [{ hostname: "*.example" }, { hostname: "*", path: "=/cart" }],
      ),
  );

  lab.test(
    "matches.conditions",
    { en: "Then come the method, headers and query", zh: "然后依次比较方法、请求头和查询参数" },
    (t) =>
      expectWinners(
        t,
        [{ path: "/cart" }, { path: "/", method: "GET", headers: 2 }],
        [{ method: "GET" }, { headers: 2 }],
        [{ headers: 2 }, { headers: 1, queryParams: 3 }],
        [{ headers: 1 }, { queryParams: 2 }],
        [{ method: "GET", headers: 1 }, { method: "DELETE" }],
        [
          { queryParams: 2, day: 9 },
          { queryParams: 1, day: 1 },
        ],
        [{ queryParams: 1, day: 9 }, { day: 1 }],
      ),
  );

  lab.test(
    "matches.ties",
    { en: "In a tie, the older route wins", zh: "平局时，较早创建的路由胜出" },
    (t) =>
      expectWinners(
        t,
        [
          { day: 1, route: "z/z", ruleIndex: 3 },
          { day: 2, route: "a/a" },
        ],
        [{ route: "a/z", ruleIndex: 3 }, { route: "b/a" }],
        [{ route: "a/a", ruleIndex: 3 }, { route: "a/b" }],
        [{ route: "shop-eu/web" }, { route: "shop/web" }],
        [{ ruleIndex: 2 }, { ruleIndex: 10 }],
      ),
  );
}
