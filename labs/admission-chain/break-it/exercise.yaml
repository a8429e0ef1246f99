component: { en: the admission chain, zh: 准入链 }
files: [admission_chain.ts, default_toleration_seconds.ts, rules.ts, failure_policy.ts]
setup:
  en: Each step sends one request to one part of admission. The steps don't affect each other, so the right one is enough.
  zh: 每个步骤都向准入的某一部分发送一个请求。步骤之间互不影响，选对一个就够了。
steps:
  - en: '`admit(plugins, asking)` runs a chain of mutating plugins with these names. Those in `asking` ask for a second round. It returns the names in the order of their calls.'
    zh: '`admit(plugins, asking)` 运行由这些名字组成的一串变更型插件，其中 `asking` 列出的插件会要求再来一轮。它按调用顺序返回插件的名字。'
  - en: '`addDefaults(path, tolerations)` sends a pod with these tolerations to `DefaultTolerationSeconds`. The path is `pods` or `pods/status`. It returns the keys of the pod''s tolerations afterward, with `""` for a missing key.'
    zh: '`addDefaults(path, tolerations)` 把带有这些容忍度的 Pod 交给 `DefaultTolerationSeconds`，`path` 是 `pods` 或 `pods/status`。它返回处理之后 Pod 各个容忍度的键，没有键的记为 `""`。'
  - en: "`matches(rule, path)` returns whether a rule matches an update of a path such as `pods`, `nodes/status` or `namespaces`. The rule has `resources` and may have a `scope`. Its other lists are `*`."
    zh: "`matches(rule, path)` 返回规则是否匹配对某个路径的更新请求，路径如 `pods`、`nodes/status` 或 `namespaces`。规则包含 `resources`，也可以有 `scope`，其余列表都是 `*`。"
  - en: '`call(webhook)` calls a webhook that `allows` the request, `denies` it, or `times out`, under its `failurePolicy`. It returns `"admitted"`, `"denied"` or `"internal error"`.'
    zh: '`call(webhook)` 按 `failurePolicy` 调用一个 webhook，它会放行（`allows`）、拒绝（`denies`）或超时（`times out`）。返回值是 `"admitted"`、`"denied"` 或 `"internal error"`。'
maxSteps: 3
example: |
  t.matches({ resources: ["pods"] }, "pods/status").expect(false);
