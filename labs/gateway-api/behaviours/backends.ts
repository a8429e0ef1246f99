import type { Text } from "@/lib/contract/text";
import { expectEach, nameCases } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { newBackend, newGrant, newRoute, newServices, newSnapshot } from "../play/fixtures";
import { evenRolls, tally } from "../play/requests";
import type { BackendRef, ReferenceGrant } from "../starter/api";
import type { Backend } from "../starter/model";
import { gatewayGroup } from "../starter/objects";
import type { Builder, Context } from "./student";

const from = frozen({ group: gatewayGroup, kind: "HTTPRoute", namespace: "shop", name: "web" });
const to = frozen({ group: "", kind: "Service", namespace: "pay", name: "api" });

function expectPermission(t: Context, grants: ReferenceGrant[], story: Text, expected: boolean) {
  t.expect(t.student.backends.mayRefer(from, to, frozen(grants)), {
    en: `The HTTPRoute shop/web refers to the Service pay/api. ${story.en} \`mayRefer\` gave the wrong result.`,
    zh: `HTTPRoute shop/web 引用 Service pay/api。${story.zh}\`mayRefer\` 的结果不对。`,
  }).toBe(expected);
}

/** A correct grant, with one field of its `from` or its `to` changed. */
function grantWith(side: "from" | "to", change: object): ReferenceGrant {
  const grant = newGrant("pay", "shop", "api");
  Object.assign(grant.spec[side][0]!, change);
  return grant;
}

function resolved(t: Context, ref: BackendRef): Backend {
  const snapshot = newSnapshot({
    services: newServices("shop/cart", "pay/api", "pay/ledger", "blog/web"),
    grants: [newGrant("pay", "shop", "api"), newGrant("pay", "shop", "gone")],
  });
  return t.student.backends.resolveBackend(frozen(newRoute("shop/web")), frozen(ref), snapshot);
}

export function weighted(...weights: number[]): readonly Backend[] {
  const reason = "ResolvedRefs" as const;
  return frozen(
    weights.map((weight, i) => ({
      namespace: "shop",
      name: `v${i + 1}`,
      port: 80,
      weight,
      reason,
    })),
  );
}

function expectShares(t: Context, backends: readonly Backend[], expected: Record<string, number>) {
  const picks = evenRolls(20).map((roll) => t.student.backends.pickBackend(backends, roll));
  const weights = backends.map(({ name, weight, reason }) => `${name}: ${weight} (${reason})`);
  t.expect(tally(picks.map((one) => one?.name ?? "undefined")), {
    en: `The weights are [${weights.join(", ")}]. Twenty evenly spread rolls were shared wrongly.`,
    zh: `权重是 [${weights.join(", ")}]。20 个均匀分布的 roll 的分配结果不对。`,
  }).toEqual(expected);
}

export function backendsTests(lab: Builder): void {
  lab.test(
    "backends.no-grant",
    { en: "Only another namespace needs a grant", zh: "只有跨命名空间才需要授权" },
    (t) => {
      t.expect(t.student.backends.mayRefer(from, { ...to, namespace: "shop" }, []), {
        en: "A reference within one namespace needs no grant.",
        zh: "同一个命名空间内的引用不需要 ReferenceGrant。",
      }).toBe(true);
      expectPermission(t, [], { en: "There is no grant.", zh: "没有任何 ReferenceGrant。" }, false);
      const story = {
        en: "A grant in pay names both.",
        zh: "pay 里的 ReferenceGrant 写明了双方。",
      };
      expectPermission(t, [newGrant("pay", "blog"), newGrant("pay", "shop", "api")], story, true);
    },
  );

  lab.test(
    "backends.own-grant",
    { en: "Nobody can grant themselves access", zh: "谁也不能给自己授权" },
    (t) => {
      const story = { en: "The grant is in shop.", zh: "ReferenceGrant 建在 shop 里。" };
      expectPermission(t, [newGrant("shop", "shop", "api"), newGrant("pay", "blog")], story, false);
    },
  );

  lab.test(
    "backends.grant-fields",
    { en: "Every field of a grant counts", zh: "授权的每个字段都要符合" },
    (t) => {
      const unnamed = {
        en: "The grant's `to` has no name.",
        zh: "ReferenceGrant 的 `to` 没有写名字。",
      };
      expectPermission(t, [newGrant("pay", "shop")], unnamed, true);
      const changes = [
        ["from", { namespace: "shop-eu" }],
        ["from", { kind: "Gateway" }],
        ["from", { group: "" }],
        ["to", { name: "api-v2" }],
        ["to", { kind: "Secret" }],
        ["to", { group: "serving.knative.dev" }],
      ] as const;
      for (const [side, change] of changes) {
        const story = {
          en: `The grant's \`${side}\` has ${JSON.stringify(change)}.`,
          zh: `ReferenceGrant 的 \`${side}\` 写的是 ${JSON.stringify(change)}。`,
        };
        expectPermission(t, [grantWith(side, change)], story, false);
      }
      const grant = grantWith("from", { kind: "Gateway" });
      grant.spec.to = [{ group: "", kind: "Secret" }];
      const gateway = { ...from, kind: "Gateway" };
      const secret = { ...to, kind: "Secret" };
      t.expect(t.student.backends.mayRefer(gateway, secret, frozen([grant])), {
        en: "A grant in pay lets the Gateways of shop use its Secrets. `mayRefer` should work for these kinds too.",
        zh: "pay 里的 ReferenceGrant 允许 shop 的 Gateway 使用它的 Secret。`mayRefer` 对这些类型也应当有效。",
      }).toBe(true);
    },
  );

  lab.test(
    "backends.one-grant",
    { en: "One grant must cover both ends", zh: "同一个授权必须同时覆盖两端" },
    (t) => {
      const first = newGrant("pay", "shop", "docs");
      const second = newGrant("pay", "blog", "api");
      const apart = {
        en: "One grant opens docs to shop, and another opens api to blog.",
        zh: "一个 ReferenceGrant 把 docs 开放给 shop，另一个把 api 开放给 blog。",
      };
      expectPermission(t, [first, second], apart, false);
      const spec = {
        from: [...second.spec.from, ...first.spec.from],
        to: [...first.spec.to, ...second.spec.to],
      };
      const together = {
        en: "One grant lists blog and shop in `from`, and docs and api in `to`.",
        zh: "同一个 ReferenceGrant 在 `from` 里列出了 blog 和 shop，在 `to` 里列出了 docs 和 api。",
      };
      expectPermission(t, [{ ...first, spec }], together, true);
      const sources = [...grantWith("from", { kind: "Gateway" }).spec.from, ...second.spec.from];
      const targets = [...grantWith("to", { kind: "Secret" }).spec.to, ...first.spec.to];
      const mixedSources = {
        en: "The grant's `from` lists the Gateways of shop and the HTTPRoutes of blog.",
        zh: "ReferenceGrant 的 `from` 列出的是 shop 的 Gateway 和 blog 的 HTTPRoute。",
      };
      expectPermission(t, [{ ...first, spec: { ...spec, from: sources } }], mixedSources, false);
      const mixedTargets = {
        en: "The grant's `to` lists the Secret api and the Service docs.",
        zh: "ReferenceGrant 的 `to` 列出的是 Secret api 和 Service docs。",
      };
      expectPermission(t, [{ ...first, spec: { ...spec, to: targets } }], mixedTargets, false);
    },
  );

  lab.test(
    "backends.resolve",
    { en: "A valid reference becomes a backend", zh: "有效的引用成为后端" },
    (t) => {
      for (const [text, namespace, name, weight] of [
        ["cart*0", "shop", "cart", 0],
        ["pay/api*7", "pay", "api", 7],
      ] as const) {
        const { port, reason, ...rest } = resolved(t, newBackend(text));
        expectEach(
          t,
          [rest.namespace, rest.name, port, rest.weight, reason],
          {
            en: `A route in shop may use ${namespace}/${name}`,
            zh: `shop 里的路由可以使用 ${namespace}/${name}`,
          },
          nameCases(["namespace", "name", "port", "weight", "reason"], {
            en: "The backend's `#`",
            zh: "后端的 `#`",
          }),
        ).toEqual([namespace, name, 80, weight, "ResolvedRefs"]);
      }
    },
  );

  lab.test(
    "backends.reasons",
    { en: "An invalid reference keeps its weight", zh: "无效的引用有原因，也保留权重" },
    (t) => {
      const cases: [BackendRef, Backend["reason"], Text][] = [
        [
          newBackend("web*3"),
          "BackendNotFound",
          { en: "exists only in another namespace", zh: "只存在于别的命名空间" },
        ],
        [
          newBackend("pay/gone*3"),
          "BackendNotFound",
          { en: "has a grant, but does not exist", zh: "有授权，但并不存在" },
        ],
        [
          newBackend("cart*3", { port: 8080 }),
          "BackendNotFound",
          { en: "has 8080 only as a targetPort", zh: "的 8080 只是 targetPort" },
        ],
        [
          newBackend("pay/ledger*3"),
          "RefNotPermitted",
          { en: "exists, but has no grant", zh: "存在，但没有授权" },
        ],
        [
          newBackend("pay/secret*3"),
          "RefNotPermitted",
          { en: "has no grant, and does not exist", zh: "没有授权，也不存在" },
        ],
        [
          newBackend("pay/api*3", { kind: "Bucket" }),
          "InvalidKind",
          { en: "has the kind Bucket", zh: "的 kind 是 Bucket" },
        ],
        [
          newBackend("cart*3", { group: "serving.knative.dev" }),
          "InvalidKind",
          { en: "is in another API group", zh: "属于别的 API 组" },
        ],
      ];

      for (const [ref, expected, text] of cases) {
        const { reason, weight } = resolved(t, ref);
        const name = `${ref.namespace ?? "shop"}/${ref.name}`;
        expectEach(
          t,
          [reason, weight],
          {
            en: `A route in shop refers to ${name}, which ${text.en}`,
            zh: `shop 里的路由引用了 ${name}，它${text.zh}`,
          },
          nameCases(["reason", "weight"], { en: "The backend's `#`", zh: "后端的 `#`" }),
        ).toEqual([expected, 3]);
      }
    },
  );

  lab.test(
    "backends.weights",
    { en: "Weights are shares of their sum", zh: "权重按总和折算成比例" },
    (t) => {
      expectShares(t, weighted(90, 10), { v1: 18, v2: 2 });
      expectShares(t, weighted(1, 2, 1), { v1: 5, v2: 10, v3: 5 });
    },
  );

  lab.test(
    "backends.zero",
    { en: "A weight of 0 gets nothing", zh: "权重为 0 就没有流量" },
    (t) => {
      for (const roll of [0, 0.5, 0.999]) {
        t.expect(t.student.backends.pickBackend(weighted(0, 2, 0), roll)?.name, {
          en: `v1 and v3 have the weight 0. \`pickBackend\` chose wrongly for the roll ${roll}.`,
          zh: `v1 和 v3 的权重是 0。roll 为 ${roll} 时，\`pickBackend\` 选错了。`,
        }).toBe("v2");
      }
      expectShares(t, weighted(0, 0), { undefined: 20 });
      expectShares(t, [], { undefined: 20 });
    },
  );

  lab.test(
    "backends.invalid-share",
    { en: "An invalid backend keeps its share", zh: "无效的后端保留它的份额" },
    (t) => {
      const [valid, other] = weighted(3, 1);
      expectShares(t, frozen([valid!, { ...other!, reason: "BackendNotFound" }]), {
        v1: 15,
        v2: 5,
      });
    },
  );
}
