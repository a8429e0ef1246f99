import { showState } from "@/labs/world/show-state";
import type { Text } from "@/lib/contract/text";
import {
  newGateway,
  newGrant,
  newListener,
  newRoute,
  newServices,
  newSnapshot,
} from "../play/fixtures";
import { evenRolls, proxyState, responseTo, tally } from "../play/requests";
import type { Snapshot } from "../starter/model";
import type { Builder, Context } from "./student";

const services = () =>
  newServices("shop/web", "shop/cart", "blog/web", "lab/web", "infra/admin", "pay/api");

function tableFor(t: Context, parts: Partial<Snapshot>, index = 0) {
  const snapshot = newSnapshot({ services: services(), ...parts });
  return t.student.compile.compile(snapshot.gateways[index]!, snapshot);
}

function expectResponses(
  t: Context,
  parts: Partial<Snapshot>,
  story: Text,
  expected: Record<string, string>,
  index = 0,
): void {
  const table = tableFor(t, parts, index);
  const responses = Object.fromEntries(
    Object.keys(expected).map((url) => [url, responseTo(t.student.proxy, table, url)]),
  );
  showState(t.sim(), "proxy", proxyState([table], responses));
  t.expect(responses, {
    en: `${story.en} With your table, these requests get the wrong backend or status.`,
    zh: `${story.zh}按你的路由表，下列请求得到的后端或状态码不对。`,
  }).toEqual(expected);
}

export function compileTests(lab: Builder): void {
  lab.test(
    "compile.rows",
    { en: "Every hostname and match is served", zh: "每个主机名和每条匹配规则都生效" },
    (t) => {
      const hostnames = ["a.example", "b.example"];
      const routes = [
        newRoute("shop/web", ["/cart =/basket -> cart", "/news -> web"], { hostnames }),
        newRoute("blog/web", ["-> web"], { hostnames: ["blog.example"] }),
        newRoute("lab/web", ["/lab -> web"]),
      ];
      const story = {
        en: "shop/web has two hostnames and two rules, the first with two matches. blog/web has an empty list of matches, and lab/web has no hostname.",
        zh: "shop/web 有两个主机名和两条规则，第一条规则有两个匹配条件。blog/web 的匹配列表为空，lab/web 没有主机名。",
      };
      expectResponses(t, { routes }, story, {
        "a.example/cart": "shop/cart",
        "b.example/basket": "shop/cart",
        "b.example/news": "shop/web",
        "c.example/cart": "404",
        "blog.example/any": "blog/web",
        "c.example/lab": "lab/web",
      });
    },
  );

  lab.test(
    "compile.order",
    { en: "The order of the routes doesn't matter", zh: "路由的先后顺序不影响结果" },
    (t) => {
      const routes = [
        newRoute("shop/web", ["/ -> web", "/cart -> cart", "/cart -> web"]),
        newRoute("blog/web", ["/blog -> web"], { day: 2 }),
        newRoute("lab/web", ["/ /blog /cart/new -> web"], { day: 3 }),
      ];
      const story = {
        en: "Three teams share a host. The newest route, lab/web, claims /, /blog and /cart/new.",
        zh: "三个团队共用一个主机名。最新的路由 lab/web 申请了 /、/blog 和 /cart/new。",
      };
      for (const some of [routes, routes.toReversed()]) {
        expectResponses(t, { routes: some }, story, {
          "a.example/": "shop/web",
          "a.example/cart": "shop/cart",
          "a.example/blog": "blog/web",
          "a.example/cart/new": "lab/web",
        });
      }
      const indexes = tableFor(t, { routes: [routes[0]!] }).entries.map((one) => one.ruleIndex);
      t.expect(indexes, {
        en: "A route's rules match /, /cart and /cart. The entries have the wrong `ruleIndex` or order.",
        zh: "一条路由的三条规则依次匹配 /、/cart 和 /cart。表项的 `ruleIndex` 或顺序不对。",
      }).toEqual([1, 2, 0]);
    },
  );

  lab.test(
    "compile.listeners",
    { en: "A route is served only where it is attached", zh: "路由只在挂载成功的监听器上生效" },
    (t) => {
      const gateway = newGateway(
        "infra/public",
        newListener("http"),
        newListener("alt", "All", { port: 8080 }),
        newListener("admin", "Same", { port: 9000 }),
      );
      const routes = [
        newRoute("infra/admin", ["/ -> admin"], { parents: ["public#admin"] }),
        newRoute("lab/web", ["/login -> web"]),
        newRoute("shop/web", ["/cart -> cart"], {
          parents: ["infra/public#admin", "infra/public#alt"],
        }),
        newRoute("blog/web", ["/blog -> web"], {
          parents: ["infra/public#http", "infra/public#alt"],
        }),
      ];
      const story = {
        en: "Port 9000 is reserved for infra. lab/web asks for /login on all listeners, shop/web for /cart on 9000 and 8080, and blog/web for /blog on 80 and 8080.",
        zh: "端口 9000 只留给 infra。lab/web 在所有监听器上申请 /login，shop/web 在 9000 和 8080 上申请 /cart，blog/web 在 80 和 8080 上申请 /blog。",
      };
      expectResponses(t, { gateways: [gateway], routes }, story, {
        "a.example/login": "lab/web",
        "a.example:8080/login": "lab/web",
        "a.example:9000/login": "infra/admin",
        "a.example/cart": "404",
        "a.example:8080/cart": "shop/cart",
        "a.example:9000/cart": "infra/admin",
        "a.example/blog": "blog/web",
        "a.example:8080/blog": "blog/web",
      });
    },
  );

  lab.test(
    "compile.gateways",
    { en: "Each Gateway has its own table", zh: "每个 Gateway 有自己的路由表" },
    (t) => {
      const gateways = ["infra/public", "lab/public"].map((key) =>
        newGateway(key, newListener("http")),
      );
      const routes = [
        newRoute("lab/web", ["/lab -> web"], { parents: ["public"] }),
        newRoute("shop/web", ["/shop -> web"], {
          parents: ["mesh/other", "lab/public", "infra/public"],
        }),
        newRoute("blog/web", ["/blog -> web"], { parents: [] }),
      ];
      for (const [index, name] of ["infra/public", "lab/public"].entries()) {
        const story = {
          en: `lab/web names the Gateway lab/public, shop/web names both, and blog/web names none. This is the table of ${name}.`,
          zh: `lab/web 引用了 Gateway lab/public，shop/web 两个都引用了，blog/web 没有引用任何 Gateway。这是 ${name} 的路由表。`,
        };
        const expected = {
          "a/lab": index ? "lab/web" : "404",
          "a/shop": "shop/web",
          "a/blog": "404",
        };
        expectResponses(t, { gateways, routes }, story, expected, index);
      }
    },
  );

  lab.test(
    "compile.fails-closed",
    { en: "A broken rule answers 500, and keeps its path", zh: "坏掉的规则返回 500，但不让出路径" },
    (t) => {
      const routes = [
        newRoute("shop/web", ["/pay -> pay/api", "/closed", "/cart -> cart"]),
        newRoute("lab/web", ["/ -> web"]),
      ];
      const story = {
        en: "shop/web sends /pay to pay/api without a grant, and /closed has no backend. Another team's route matches everything else, and must not get these requests.",
        zh: "shop/web 把 /pay 发往 pay/api，却没有授权；/closed 没有后端。另一个团队的路由匹配其余所有路径，这些请求不能落到它那里。",
      };
      expectResponses(t, { routes }, story, {
        "a/pay": "500",
        "a/closed": "500",
        "a/cart": "shop/cart",
      });
      const granted = { en: "pay has now granted the reference.", zh: "pay 现在已经授权。" };
      expectResponses(t, { routes, grants: [newGrant("pay", "shop")] }, granted, {
        "a/pay": "pay/api",
      });
    },
  );

  lab.test(
    "compile.canary",
    { en: "A missing canary fails only its share", zh: "金丝雀缺失时，只有它那一份请求失败" },
    (t) => {
      const table = tableFor(t, { routes: [newRoute("shop/web", ["/ -> web*6 cart*3 next*1"])] });
      t.expect(tally(evenRolls(10).map((roll) => responseTo(t.student.proxy, table, "a/", roll))), {
        en: "The weights are web: 6, cart: 3 and next: 1, but next does not exist. Ten requests were shared wrongly.",
        zh: "权重是 web: 6、cart: 3、next: 1，但 next 并不存在。十个请求的分配结果不对。",
      }).toEqual({ "shop/web": 6, "shop/cart": 3, 500: 1 });
    },
  );
}
