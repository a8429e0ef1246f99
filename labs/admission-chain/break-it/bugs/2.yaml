changes:
  - file: rules.ts
    from: "    (rule.resources ?? []).some((pattern) => {\n      const [name, subresource = \"\"] = pattern.split(\"/\");\n      return (\n        (name === \"*\" || name === resource.resource) &&\n        (subresource === \"*\" || subresource === attributes.subresource)\n      );\n    })\n"
    to: "    (attributes.subresource === \"\"\n      ? exactOrWildcard(rule.resources, resource.resource)\n      : (rule.resources ?? []).includes(`${resource.resource}/${attributes.subresource}`))\n"
test: |
  t.matches({ resources: ["*/*"] }, "pods").expect(true);
debrief:
  en: "`matchesRule` compared each entry of `resources` as one string, so `*/*`, `pods/*` and `*/status` matched nothing. A policy that was written to cover the whole cluster would check no request, and report no error. Kubescape's copy of this matcher had the same bug. An entry has two parts, and each can be a wildcard."
  zh: "`matchesRule` 把 `resources` 的每一项当作一整个字符串来比较，于是 `*/*`、`pods/*` 和 `*/status` 什么都匹配不到。本想覆盖整个集群的策略一个请求也不检查，而且不会报错。Kubescape 自己实现的匹配逻辑就有过这个 bug。每一项都由两部分组成，两部分都可以是通配符。"
source: https://github.com/kubescape/kubescape/pull/3646
