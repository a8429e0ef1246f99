import { frozen } from "@/labs/world/testing/given";
import { ClusterFailure, FakeCluster } from "../fake-cluster";
import type { Hook } from "../starter/release";
import { check, notSynchronous } from "./check";
import { object } from "./cluster";
import type { Builder, Context } from "./student";

export const hook = (name: string, weight: number, ...deletePolicies: string[]): Hook => ({
  object: object(name, {}, "Job", "batch/v1"),
  events: ["pre-install", "pre-upgrade"],
  weight,
  deletePolicies,
});

export function ran(t: Context, hooks: Hook[], expected: string[], ...failures: RegExp[]): void {
  const kube = new FakeCluster();
  kube.failures = failures;
  let returned: unknown;
  try {
    returned = t.student.hooks.runHooks(kube, frozen(hooks), "pre-upgrade");
  } catch (error) {
    if (!(error instanceof ClusterFailure)) throw error;
    kube.calls.push("throw");
  }
  const shown = hooks.map(({ object: { kind, metadata }, ...rest }) => ({
    kind,
    ...metadata,
    ...rest,
  }));
  check(
    t,
    returned instanceof Promise
      ? notSynchronous("runHooks")
      : {
          en: "runHooks made the wrong calls for pre-upgrade",
          zh: "runHooks 处理 pre-upgrade 时发出的调用不对",
        },
    { hooks: shown },
    kube.calls,
    expected,
  );
}

export const runs = (...names: string[]) =>
  names.flatMap((name) => [`create ${name}`, `wait ${name}`]);

export function hookTests(lab: Builder): void {
  lab.test(
    "hooks.order",
    {
      en: "Hooks run one at a time, by weight and then by name",
      zh: "hook 逐个执行，先比权重，再比名字",
    },
    (t) => {
      const hooks = Object.entries({ a: 10, c: 2, b: 2, d: -1 }).map(([name, weight]) =>
        hook(name, weight, "hook-failed"),
      );
      ran(
        t,
        [...hooks, { ...hook("later", 0), events: ["post-upgrade"] }],
        runs("d", "b", "c", "a"),
      );
    },
  );
  lab.test(
    "hooks.default",
    {
      en: "By default, a hook is deleted just before its next run",
      zh: "默认情况下，hook 到下次执行前才被删除",
    },
    (t) => {
      ran(
        t,
        [hook("a", 0), hook("b", 0, "before-hook-creation")],
        ["delete a", ...runs("a"), "delete b", ...runs("b")],
      );
      ran(
        t,
        [
          {
            ...hook("crd", 0),
            object: object("crd", {}, "CustomResourceDefinition", "apiextensions.k8s.io/v1"),
          },
        ],
        runs("crd"),
      );
    },
  );
  lab.test(
    "hooks.succeeded",
    {
      en: "hook-succeeded deletes a hook only after all hooks are done",
      zh: "hook-succeeded 要等所有 hook 结束才删除",
    },
    (t) =>
      ran(
        t,
        [hook("config", 0, "hook-succeeded"), hook("migrate", 1, "hook-succeeded")],
        [...runs("config", "migrate"), "delete migrate", "delete config"],
      ),
  );
  lab.test(
    "hooks.failed",
    { en: "A failed hook stops the rest", zh: "一个 hook 失败，后面的都不再执行" },
    (t) => {
      const hooks = (policy: string) => [
        hook("a", 0, "hook-succeeded"),
        hook("b", 1, policy),
        hook("c", 2, "hook-succeeded"),
      ];
      ran(t, hooks("hook-succeeded"), [...runs("a", "b"), "delete a", "throw"], /wait b/);
      ran(t, hooks("hook-failed"), [...runs("a", "b"), "delete b", "delete a", "throw"], /wait b/);
    },
  );

  lab.test(
    "hooks.policies",
    {
      en: "Each of a hook's policies applies at its own time, but never to a CustomResourceDefinition",
      zh: "hook 的每条策略都在各自的时机生效，但从不作用于 CustomResourceDefinition",
    },
    (t) => {
      const all = ["hook-failed", "before-hook-creation", "hook-succeeded"];
      const crd = {
        ...hook("crd", 0, ...all),
        object: object("crd", {}, "CustomResourceDefinition", "apiextensions.k8s.io/v1"),
      };
      ran(
        t,
        [crd, hook("job", 1, ...all)],
        [...runs("crd"), "delete job", ...runs("job"), "delete job"],
      );
      ran(t, [crd], [...runs("crd"), "throw"], /wait crd/);
      ran(
        t,
        [hook("a", 0, "hook-failed"), hook("b", 1)],
        [...runs("a"), "delete b", ...runs("b"), "throw"],
        /wait b/,
      );
      ran(t, [hook("a", 0), hook("b", 1)], ["delete a", "create a", "throw"], /create a/);
      ran(
        t,
        [
          hook("b", 2, "hook-succeeded"),
          hook("a", 1, "hook-succeeded"),
          hook("c", 3, "hook-failed"),
        ],
        [...runs("a", "b", "c"), "delete b", "delete a"],
      );
    },
  );
}
