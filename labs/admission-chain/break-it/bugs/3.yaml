changes:
  - file: failure_policy.ts
    from: const open = failurePolicy === "Ignore";
    to: const open = failurePolicy !== "Fail";
test: |
  t.call({ response: "times out" }).expect("internal error");
debrief:
  en: "A webhook without a `failurePolicy` failed open, although the default is `Fail`. Anybody who could overload that webhook could get past its checks. Kubernetes' first webhooks ignored every failed call, and the fix in 2017 still did so if no policy was set. An optional field with two values has three cases."
  zh: "没有设置 `failurePolicy` 的 webhook 在调用失败时放行了请求，可默认值应当是 `Fail`。只要能压垮这个 webhook，就能绕过它的检查。Kubernetes 最早的 webhook 会忽略所有调用失败，2017 年修复之后，未设置策略时仍然放行。有两个取值的可选字段，其实有三种情况。"
source: https://github.com/kubernetes/kubernetes/pull/53823
