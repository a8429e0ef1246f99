awaits-hooks:
  killed-by: hooks.order
  mistake:
    en: runHooks is async, so it returns before the hooks have run.
    zh: runHooks 是异步函数，钩子还没运行完它就返回了。
  changes:
    - file: hooks.ts
      from: "export function runHooks(kube: Kube, hooks: readonly Hook[], event: string): void"
      to: "export async function runHooks(kube: Kube, hooks: readonly Hook[], event: string)"
    - file: hooks.ts
      from: kube.wait([hook.object]);
      to: await kube.wait([hook.object]);

awaits-install:
  killed-by: upgrade.install
  mistake:
    en: install is async, so its errors become rejected promises.
    zh: install 是异步函数，它的错误变成了被拒绝的 Promise。
  changes:
    - file: actions.ts
      from: "export function install(release: Release, chart: Chart, values: Values, options: Options): void"
      to: "export async function install(release: Release, chart: Chart, values: Values, options: Options)"
    - file: actions.ts
      from: deploy(release, [], contents, "install");
      to: await deploy(release, [], contents, "install");

back-to-failed:
  killed-by: rollback.automatic
  mistake:
    en: Rolls back by one revision after a failure, even if that revision failed too.
    zh: 失败后总是回滚到前一个版本，即使它也是失败的。
  changes:
    - file: actions.ts
      from: "throw tryToUndo(error, () => rollback(release, { to: good.number }));"
      to: throw tryToUndo(error, () => rollback(release, {}));

deletes-crd:
  killed-by: hooks.default
  mistake:
    en: Deletes a CustomResourceDefinition hook, and with it all objects of that kind.
    zh: 删除了作为钩子的 CustomResourceDefinition，这种类型的所有对象也随之消失。
  changes:
    - file: hooks.ts
      from: ' && object.kind !== "CustomResourceDefinition"'
      to: ""

deletes-sidecar:
  killed-by: merge.deletions
  mistake:
    en: Deletes everything that the chart doesn't mention, including injected sidecars.
    zh: 删除了 chart 没有提到的所有内容，包括注入的 sidecar。
  changes:
    - file: update.ts
      from: const deletions = strategicDiff(previous, next, "deletions", schema);
      to: const deletions = strategicDiff(live, next, "deletions", schema);

diffs-failed-revision:
  killed-by: upgrade.failed
  mistake:
    en: Diffs against a revision that was never applied, so dropped fields stay forever.
    zh: 与从未生效的修订版本比较，chart 去掉的字段会一直留着。
  changes:
    - file: actions.ts
      from: deploy(release, current.objects, contents, "upgrade");
      to: deploy(release, last.objects, contents, "upgrade");

falsy-is-missing:
  killed-by: values.falsy
  mistake:
    en: Treats 0 and false as missing, so replicas=0 has no effect.
    zh: 把 0 和 false 当成没有设置，replicas=0 不起作用。
  changes:
    - file: values.ts
      from: if (value === undefined) set(result, key, deepCopy(fallback));
      to: if (!value && value !== null) set(result, key, deepCopy(fallback));

globals-pass-up:
  killed-by: defaults.global
  mistake:
    en: Copies a subchart's globals to its parent.
    zh: 把子 Chart 的全局值传给了父 Chart。
  changes:
    - file: values.ts
      from: set(result, name, coalesceValues(subchart, withGlobals(section, result), keepNulls));
      to: |-
        const own = coalesceValues(subchart, withGlobals(section, result), keepNulls);
        set(result, name, own);
        if (Object.keys(own.global as Values).length > 0) set(result, "global", own.global);

javascript-truth:
  killed-by: template.if
  mistake:
    en: Treats an empty map as true, so empty sections are rendered.
    zh: 把空 map 当成真，本应跳过的配置块也被渲染出来。
  changes:
    - file: execute.ts
      from: if (!isTrue(value)) return walk(otherwise, scope, env, out);
      to: if (!value) return walk(otherwise, scope, env, out);

jump-in-else-is-lost:
  killed-by: template.break
  mistake:
    en: Ignores a break or continue in the else branch of an if or with.
    zh: 忽略了 if 或 with 的 else 分支里的 break 和 continue。
  changes:
    - file: execute.ts
      from: |2
            if (!isTrue(value)) return walk(otherwise, scope, env, out);
      to: |2
            if (!isTrue(value)) {
              walk(otherwise, scope, env, out);
              return undefined;
            }

merges-in-place:
  killed-by: values.copies
  mistake:
    en: Merges into the tree that it was given instead of a copy.
    zh: 直接合并到传入的树里，没有先复制。
  changes:
    - file: values.ts
      from: deepCopy(high)
      to: high

no-default-policy:
  killed-by: hooks.default
  mistake:
    en: Skips the default delete policy, so the old hook is still there when the next upgrade tries to create it.
    zh: 没有策略的 hook 在再次执行前没有被删除，下次升级无法创建它。
  changes:
    - file: hooks.ts
      from: 'const policies = deletePolicies.length > 0 ? deletePolicies : ["before-hook-creation"];'
      to: "const policies = deletePolicies.length > 0 ? deletePolicies : [];"

no-lock:
  killed-by: upgrade.pending
  mistake:
    en: Starts an upgrade while another is running.
    zh: 另一次升级还在进行，就开始了新的升级。
  changes:
    - file: actions.ts
      from: |2
          if (last?.status.startsWith("pending")) throw new ReleaseError("inProgress");
      to: ""

reuse-changes-chart:
  killed-by: defaults.reuse
  mistake:
    en: In reuse mode, replaces the defaults of the chart that it was given.
    zh: 在 reuse 模式下，直接替换了传入 Chart 的默认值。
  changes:
    - file: values.ts
      from: "{ ...chart, values: defaults }"
      to: "Object.assign(chart, { values: defaults })"

shares-defaults:
  killed-by: values.copies
  mistake:
    en: Puts the lower tree's own maps and lists into the result.
    zh: 把低优先级树里的映射和列表直接放进了结果。
  changes:
    - file: values.ts
      from: deepCopy(fallback)
      to: fallback

subchart-defines-last:
  killed-by: chart.override
  mistake:
    en: Parses subcharts last, so a parent can't override their helpers.
    zh: 最后才解析子 chart，父 chart 无法覆盖它们的辅助模板。
  changes:
    - file: engine.ts
      from: files.sort((a, b) => depthOf(b.path) - depthOf(a.path) || compare(b.path, a.path));
      to: files.sort((a, b) => depthOf(a.path) - depthOf(b.path) || compare(b.path, a.path));

subchart-global-wins:
  killed-by: defaults.global
  mistake:
    en: Lets a subchart override a global value, so the charts see different values.
    zh: 允许子 chart 覆盖 global，各个 chart 看到的值不一致。
  changes:
    - file: values.ts
      from: const global = coalesceTables(inherited, own, true);
      to: const global = coalesceTables(own, inherited, true);

subchart-null:
  killed-by: defaults.subchart-null
  mistake:
    en: Drops a null after it removes the parent's default, so the subchart's default reappears.
    zh: null 删掉父 chart 的默认值之后就被丢弃，子 chart 的默认值又出现了。
  changes:
    - file: values.ts
      from: "const section = isMap(given) && isMap(preset) ? coalesceTables(given, preset, true) : merged;"
      to: "const section = isMap(given) && isMap(preset) ? coalesceTables(given, preset) : merged;"

supersedes-last:
  killed-by: rollback.pending
  mistake:
    en: Marks the last revision as superseded instead of the deployed one.
    zh: 本应把 deployed 的版本标为 superseded，却标记了最新的版本。
  changes:
    - file: actions.ts
      from: for (const old of history.list("deployed")) history.setStatus(old.number, "superseded");
      to: for (const old of [last]) history.setStatus(old.number, "superseded");

swallows-failure:
  killed-by: hooks.failed
  mistake:
    en: Doesn't rethrow a hook's failure, so the upgrade goes ahead.
    zh: hook 失败后没有抛出错误，升级照常进行。
  changes:
    - file: hooks.ts
      from: throw error;
      to: return;

tpl-leaks:
  killed-by: chart.tpl
  mistake:
    en: Lets a definition inside tpl replace the chart's helpers for every file.
    zh: tpl 里的定义覆盖了 chart 的辅助模板，影响所有文件。
  changes:
    - file: engine.ts
      from: const copy = new Map(templates);
      to: const copy = templates;

two-way:
  killed-by: merge.drift
  mistake:
    en: Ignores the live object, so a manual edit survives a rollback.
    zh: 没有参考线上对象，手动的修改在回滚之后仍然存在。
  changes:
    - file: update.ts
      from: const changes = strategicDiff(live, next, "changes", schema);
      to: const changes = strategicDiff(previous, next, "changes", schema);

typed-order:
  killed-by: values.flags
  mistake:
    en: Applies flags in the order typed, so a later file overrides --set.
    zh: 按书写顺序处理参数，后面的文件会覆盖 --set。
  changes:
    - file: values.ts
      from: for (const flag of ordered) {
      to: for (const flag of flags) {

undo-only-to-deployed:
  killed-by: rollback.undo
  mistake:
    en: Rolls a failed upgrade back only to a deployed revision, and misses a good one that is superseded.
    zh: 升级失败时只找 deployed 的版本回滚，漏掉了 superseded 的正常版本。
  changes:
    - file: actions.ts
      from: const good = history.list("deployed", "superseded").at(-1);
      to: const good = history.list("deployed").at(-1);

variables-leak:
  killed-by: template.variables
  mistake:
    en: Lets a block's variable overwrite an outer one.
    zh: 块里声明的变量覆盖了外层的同名变量。
  changes:
    - file: execute.ts
      from: const scope = new Scope(outer.dot, outer);
      to: const scope = outer;
