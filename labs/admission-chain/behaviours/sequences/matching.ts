import type {
  AdmissionAttributes,
  GroupVersionResource,
  KubernetesObject,
  LabelSelector,
  RuleWithOperations,
} from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import type { ResourceVersions } from "../../starter/config";
import { rule } from "../matching";
import { request, webhook } from "../requests";
import { outcome } from "../scene";
import type { Context } from "../student";

const rules = {
  lists: {
    en: "The operation, group and version must each be in the rule's list, unless that list contains *.",
    zh: "操作、组和版本都必须出现在规则的相应列表里，除非列表里有 *。",
  },
  resources: {
    en: "One entry of resources must match both the resource and the subresource. An entry without a slash matches no subresource.",
    zh: "resources 里必须有一项同时匹配资源和子资源。不带斜杠的项不匹配任何子资源。",
  },
  scope: {
    en: "The scope must match. A request without a namespace, or for a Namespace, is cluster-scoped.",
    zh: "scope 必须匹配。没有命名空间的请求，以及针对 Namespace 的请求，都是集群级的。",
  },
  invocation: {
    en: "A direct match of any rule comes first. Otherwise, unless matchPolicy is Exact, the first rule that matches an equivalent decides, with its first equivalent.",
    zh: "任何一条规则直接匹配都优先。否则，只要 matchPolicy 不是 Exact，就取第一条匹配等价资源的规则，以及它匹配的第一个等价资源。",
  },
  object: {
    en: "objectSelector must match the new object or the old one, each by itself.",
    zh: "objectSelector 必须单独匹配新对象或旧对象。",
  },
  namespace: {
    en: "namespaceSelector checks the namespace's current labels, or the new object's for a CREATE or UPDATE of a Namespace. Other cluster-scoped objects pass. A missing namespace is NotFound, but only if nothing else rules the webhook out.",
    zh: "namespaceSelector 检查命名空间当前的标签；CREATE 或 UPDATE 一个 Namespace 时检查新对象的标签。其他集群级对象直接通过。命名空间不存在时抛出 NotFound，但前提是 webhook 没有因别的原因被排除。",
  },
  order: {
    en: "Configurations are sorted by name with <, and the webhooks within each keep their order. The counter in a uid counts equal names within one configuration.",
    zh: "配置按名称用 < 排序，每个配置内部的 webhook 保持原有顺序。uid 里的计数器只统计同一个配置里的同名 webhook。",
  },
};

const kinds = { pods: "Pod", namespaces: "Namespace", podsets: "PodSet" };

/** Stage 5: each step is a request, and a rule that matches it in all but at most one respect. */
export function ruleSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    while (run.next()) {
      const operation = run.pick("CREATE", "UPDATE", "DELETE", "CONNECT");
      const resource = {
        group: run.pick("", "", "apps", "apps.example.com"),
        version: run.pick("v1", "v1beta1"),
        resource: run.pick("pods", "namespaces", "podsets"),
      };
      const isNamespace = resource.group === "" && resource.resource === "namespaces";
      // A solution may recognize a Namespace by its kind or by its resource, which exists only in v1.
      if (isNamespace) resource.version = "v1";
      const kind = {
        group: resource.group,
        version: resource.version,
        kind: kinds[resource.resource],
      };
      const subresource = run.pick("", "", "status", "statuses");
      const namespace = run.pick("", "shop");

      const changed = run.pick(
        "operations",
        "apiGroups",
        "apiVersions",
        "resources",
        "resources",
        "resources",
        "scope",
        "scope",
      );
      const candidate = {
        operations: [operation],
        apiGroups: [resource.group],
        apiVersions: [resource.version],
        resources: ["*/*"],
      } as RuleWithOperations;

      let expected: boolean;
      if (changed === "scope") {
        candidate.scope = run.pick("Cluster", "Namespaced");
        expected = (candidate.scope === "Cluster") === (namespace === "" || isNamespace);
      } else if (changed === "resources") {
        const entries = run.list(
          1,
          2,
          () =>
            [
              run.pick("*", resource.resource, resource.resource, "pods", "pod"),
              run.pick("", "*", "status", "statuses"),
            ] as const,
        );
        candidate.resources = entries.map(([name, sub]) => (sub ? `${name}/${sub}` : name));
        expected = entries.some(
          ([name, sub]) =>
            ["*", resource.resource].includes(name) && ["*", subresource].includes(sub),
        );
      } else {
        const values = {
          operations: ["CREATE", "UPDATE", "DELETE", "CONNECT"],
          apiGroups: ["", "apps", "apps.example.com", "example.com"],
          apiVersions: ["v1", "v1beta1", "v10"],
        }[changed];
        const list = run.list(0, 2, () => run.pick("*", ...values, ...values));
        expected = list.includes("*") || list.includes(candidate[changed]![0]!);
        Object.assign(candidate, { [changed]: list });
      }

      const attributes = request({ operation, kind, resource, subresource, namespace });
      run.check(
        changed === "scope" || changed === "resources" ? rules[changed] : rules.lists,
        ["matchesRule", candidate, { operation, ...resource, subresource, namespace }],
        t.student.rules.matchesRule(candidate, attributes),
        expected,
      );
    }
  });
}

type Labels = Record<string, string> | undefined;

const selectors: readonly (readonly [LabelSelector, (labels: Labels) => boolean])[] = [
  [{ matchLabels: { a: "" } }, (labels) => labels?.a === ""],
  [{ matchLabels: { a: "", b: "1" } }, (labels) => labels?.a === "" && labels.b === "1"],
  [
    { matchExpressions: [{ key: "a", operator: "DoesNotExist" }] },
    (labels) => labels?.a === undefined,
  ],
];
const labelSets: readonly Labels[] = [
  undefined,
  { a: "" },
  { b: "1" },
  { a: "", b: "1" },
  { a: "1" },
];

/** Every resource is served in the same version of another group, and in a later version of its own. */
const versions: ResourceVersions = {
  equivalentResourcesFor: (resource) => [
    { ...resource, version: "v2" },
    { ...resource, group: "old" },
  ],
  kindFor: ({ group, version }) => ({ group, version, kind: "Other" }),
  convert: (object) => object,
};

/** Stage 7: each step is one request and one webhook, while the namespace's labels change. */
export function selectionSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    let stored: KubernetesObject | undefined;
    const config = {
      versions,
      namespaces: { get: (name: string) => (name === "shop" ? stored : undefined) },
    };
    const someObject = (): KubernetesObject => ({
      metadata: { labels: run.random.pick(labelSets) },
    });

    while (run.next()) {
      const operation = run.cycle("CREATE", "UPDATE", "DELETE", "UPDATE");
      // No other group has `namespaces` here, because Kubernetes' selector check ignores the group.
      const [group, name, kind] = run.pick(
        ["", "pods", "Pod"],
        ["bus", "topics", "Topic"],
        ["", "namespaces", "Namespace"],
        ["", "nodes", "Node"],
      );
      const isNamespace = name === "namespaces";
      const resource: GroupVersionResource = { group, version: "v1", resource: name };
      const own = `${group}/v1`;

      const object = operation === "DELETE" ? undefined : someObject();
      const oldObject = operation === "CREATE" ? undefined : someObject();
      stored = isNamespace ? oldObject : run.chance(0.6) ? someObject() : undefined;
      const attributes: AdmissionAttributes = request({
        operation,
        resource,
        kind: { group, version: "v1", kind },
        namespace: name === "nodes" ? "" : "shop",
        name: isNamespace ? "shop" : "web",
        object,
        oldObject,
      });

      const isAboutRules = run.chance(0.35);
      const wanted = isAboutRules
        ? run.list(1, 2, () => ({
            at: run.pick(own, `${group}/v2`, "old/v1", "old/*"),
            operations: [run.pick(operation, operation, "CONNECT")],
          }))
        : [{ at: own, operations: [operation] }];
      const hookRules = wanted.map(({ at, operations }) =>
        rule({ operations, apiGroups: [at.split("/")[0]!], apiVersions: [at.split("/")[1]!] }),
      );
      const matchPolicy = isAboutRules ? run.pick(undefined, "Equivalent", "Exact") : undefined;
      const [byObject, byNamespace] = [0.45, 0.65].map((chance) =>
        run.chance(chance) ? run.random.pick(selectors) : undefined,
      );
      const selecting = {
        matchPolicy,
        objectSelector: byObject?.[0],
        namespaceSelector: byNamespace?.[0],
      };

      run.noteValue("webhook", { rules: hookRules, ...selecting });
      run.noteValue("request", {
        operation,
        resource,
        namespace: attributes.namespace,
        object,
        oldObject,
      });
      run.noteValue("storedNamespace", stored);
      run.note("shouldCallHook(webhook, request, config)");

      const matching = wanted
        .filter(({ operations }) => operations[0] === operation)
        .map(({ at }) => at.replace("*", "v1"));
      const at = matching.includes(own) ? own : matchPolicy === "Exact" ? undefined : matching[0];
      const isSelected =
        !byObject || [object, oldObject].some((one) => one && byObject[1](one.metadata?.labels));
      const holder = isNamespace ? (object ?? stored) : stored;

      let expected = at && isSelected ? `${at} ${at === own ? kind : "Other"}` : "not called";
      const isAboutNamespace = expected !== "not called" && byNamespace && name !== "nodes";
      if (isAboutNamespace && !byNamespace[1](holder?.metadata?.labels)) expected = "not called";
      if (isAboutNamespace && !holder) expected = '404: namespaces "shop" not found';

      let actual: string;
      try {
        const found = t.student.matcher.shouldCallHook(
          webhook("h", { rules: hookRules, ...selecting }),
          attributes,
          config,
        );
        actual = found
          ? `${found.resource.group}/${found.resource.version} ${found.kind.kind}`
          : "not called";
      } catch (error) {
        if (!(error instanceof Error && "status" in error)) throw error;
        actual = outcome({ error });
      }

      const isWrongVersion = !at || (actual.includes("/") && expected.includes("/"));
      const broken = actual.startsWith("404")
        ? rules.namespace
        : isWrongVersion
          ? rules.invocation
          : !isSelected
            ? rules.object
            : byNamespace
              ? rules.namespace
              : byObject
                ? rules.object
                : rules.invocation;
      run.check(broken, "shouldCallHook()", actual, expected);
    }
  });
}

/** Stage 7: each step adds a configuration. The names have no capitals, so `localeCompare` orders them as `<` does. */
export function orderSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const unused = ["a", "a-b", "a.b", "a0", "z", "10", "9", "cost"];
    const configurations = new Map<string, string[]>();
    while (run.next()) {
      const [name = ""] = unused.splice(run.random.int(0, unused.length - 1), 1);
      configurations.set(
        name,
        run.list(0, 4, () => run.pick("w", "x", "x", "x.y")),
      );
      run.noteValue("configuration", { name, webhooks: configurations.get(name) });
    }
    const hook = webhook("h");
    const given = [...configurations].map(([name, hooks]) => ({
      metadata: { name },
      webhooks: hooks.map((one, i) => ({ ...hook, name: one, timeoutSeconds: i })),
    }));
    const expected = [...configurations.keys()]
      .sort()
      .flatMap((name) =>
        configurations
          .get(name)!
          .map(
            (one, i, all) =>
              `${name}/${one}/${all.slice(0, i).filter((other) => other === one).length} is webhooks[${i}]`,
          ),
      );
    run.check(
      rules.order,
      "hooksOf()",
      t.student.webhook_source
        .hooksOf(given)
        .map(({ uid, webhook: found }) => `${uid} is webhooks[${found.timeoutSeconds}]`),
      expected,
    );
  });
}
