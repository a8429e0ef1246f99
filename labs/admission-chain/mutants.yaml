absent-selects-nothing:
  killed-by: match.object-selector
  mistake:
    en: Treats a missing selector as matching nothing, so webhooks without one are never called.
    zh: 把未设置的选择器当成什么都不匹配，没有选择器的 webhook 永远不会被调用。
  changes:
    - file: matcher.ts
      from: |2
          if (!objectMatches(labelSelectorAsSelector(webhook.objectSelector ?? {}), attributes))
            return undefined;
      to: |2
          if (!objectMatches(labelSelectorAsSelector(webhook.objectSelector), attributes)) return undefined;
    - file: matcher.ts
      from: labelSelectorAsSelector(webhook.namespaceSelector ?? {}),
      to: labelSelectorAsSelector(webhook.namespaceSelector),

always-again:
  killed-by: mutating.reinvoke
  mistake:
    en: Records a webhook as called before handling its change, so its own change triggers a second call.
    zh: 先记录 webhook 再处理它的修改，导致它因自己的修改被再次调用。
  changes:
    - file: mutating_webhook.ts
      from: |2
              if (invocation === undefined || (context.isReinvoke && !ours.shouldReinvoke(uid))) continue;
      to: |2
              if (invocation === undefined || (context.isReinvoke && !ours.shouldReinvoke(uid))) continue;
              if (webhook.reinvocationPolicy === "IfNeeded") ours.addPreviouslyInvoked(uid);
    - file: mutating_webhook.ts
      from: |2
              // Record the webhook after handling its patch, so that its own change does not reinvoke it.
              if (webhook.reinvocationPolicy === "IfNeeded") ours.addPreviouslyInvoked(uid);
      to: ""

any-group-of-pods:
  killed-by: tolerations.pods-only
  mistake:
    en: Adds tolerations to another API group's pods too.
    zh: 给其他 API 组的 pods 也加上了容忍。
  changes:
    - file: default_toleration_seconds.ts
      from: 'resource.group !== "" || '
      to: ""

asks-after-refusal:
  killed-by: chain.refuse
  mistake:
    en: Keeps calling plugins after one has rejected the request.
    zh: 有插件拒绝请求之后，仍继续调用后面的插件。
  changes:
    - file: admission_chain.ts
      from: |2
          async #round(attributes: AdmissionAttributes): Promise<void> {
      to: |2
          async #round(attributes: AdmissionAttributes): Promise<void> {
            let refusal: Error | undefined;
    - file: admission_chain.ts
      from: |2
              if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);
      to: |2
              if (!plugin.handles(attributes.operation)) continue;
              await plugin.admit?.(attributes).catch((error: Error) => {
                refusal ??= error;
              });
    - file: admission_chain.ts
      from: |2
              });
            }
      to: |2
              });
            }
            if (refusal) throw refusal;

change-by-json-text:
  killed-by: mutating.sequences
  mistake:
    en: Compares objects as JSON text, so a patch that only reorders keys causes a second round.
    zh: 按 JSON 文本比较对象，只改变 key 顺序的 patch 也会引发第二轮。
  changes:
    - file: mutating_webhook.ts
      from: if (mutated !== undefined && !deepEqual(mutated, attributes.object)) {
      to: if (mutated !== undefined && JSON.stringify(mutated) !== JSON.stringify(attributes.object)) {

cluster-scope-exempt:
  killed-by: match.namespace-selector
  mistake:
    en: Treats cluster-scoped objects as not matching a namespaceSelector, so nodes bypass the webhook.
    zh: 对集群范围的对象跳过了带 namespaceSelector 的 webhook，Node 因此绕过了策略。
  changes:
    - file: matcher.ts
      from: |2
          if (selector.empty() || (namespace === "" && !itself)) return true;
      to: |2
          if (selector.empty()) return true;
          if (namespace === "" && !itself) return false;

code-unread:
  killed-by: call.unreachable
  mistake:
    en: Ignores the HTTP status, so the body of an error response is trusted.
    zh: 没有检查 HTTP 状态码，出错的响应也被采信。
  changes:
    - file: webhook_client.ts
      from: import { StatusError, newBadRequest, newGenericServerResponse } from "@reconcile/api";
      to: import { StatusError, newBadRequest } from "@reconcile/api";
    - file: webhook_client.ts
      from: const { status, body } = await new Promise<HttpResponse>((resolve, reject) => {
      to: const { body } = await new Promise<HttpResponse>((resolve, reject) => {
    - file: webhook_client.ts
      from: |2
          if (status < 200 || status > 299)
            throw newGenericServerResponse({ code: status, verb: "POST", serverMessage: text });
      to: ""

deleted-namespace-unjudged:
  killed-by: match.namespace-selector
  mistake:
    en: Reads a Namespace's labels from the new object on DELETE, when there is no new object.
    zh: 删除 Namespace 时仍从新对象读取标签，但此时没有新对象。
  changes:
    - file: matcher.ts
      from: |2
          if (itself && subresource === "" && (operation === "CREATE" || operation === "UPDATE"))
            return selector.matches(object?.metadata?.labels ?? {});
      to: |2
          if (itself) return selector.matches(object?.metadata?.labels ?? {});

denial-ignored:
  killed-by: policy.failure
  mistake:
    en: Applies failurePolicy Ignore to denials as well as failed calls.
    zh: failurePolicy 为 Ignore 时，连 webhook 的拒绝也一并忽略了。
  changes:
    - file: failure_policy.ts
      from: |2
            if (!(error instanceof CallingWebhookError)) throw error;
      to: ""
    - file: failure_policy.ts
      from: '`Failed calling webhook, failing ${open ? "open" : "closed"} ${name}: ${error.message}`,'
      to: '`Failed calling webhook, failing ${open ? "open" : "closed"} ${name}: ${String(error)}`,'
    - file: failure_policy.ts
      from: |2
            if (!open) throw newInternalError(error);
            return undefined;
      to: |2
            if (open) return undefined;
            if (error instanceof CallingWebhookError) throw newInternalError(error);
            throw error;

denied-with-200:
  killed-by: call.denied
  mistake:
    en: Passes on a denial's code even if it is below 400, so clients mistake the denial for success.
    zh: 拒绝的状态码低于 400 也原样返回，客户端会误以为请求成功。
  changes:
    - file: webhook_client.ts
      from: "code: Math.max(code, 400),"
      to: "code: code || 400,"

details-lost:
  killed-by: call.denied
  mistake:
    en: Keeps only a denial's message, so the client loses the details.
    zh: 只保留了拒绝的消息，客户端拿不到 details。
  changes:
    - file: webhook_client.ts
      from: |2
            ...status,
      to: ""

dry-run-asked:
  killed-by: call.dry-run
  mistake:
    en: Calls webhooks with side effects during a dry run.
    zh: dry run 时仍调用了有副作用的 webhook。
  changes:
    - file: webhook_client.ts
      from: import { StatusError, newBadRequest, newGenericServerResponse } from "@reconcile/api";
      to: import { StatusError, newGenericServerResponse } from "@reconcile/api";
    - file: webhook_client.ts
      from: |2
          const { name, sideEffects } = webhook;
          if (attributes.dryRun && sideEffects !== "None" && sideEffects !== "NoneOnDryRun")
            throw newBadRequest(`admission webhook ${JSON.stringify(name)} does not support dry run`);
      to: |2
          const { name } = webhook;

dry-run-untold:
  killed-by: call.review
  mistake:
    en: Does not set dryRun in the review, so a NoneOnDryRun webhook performs its side effects.
    zh: review 里没有设置 dryRun，NoneOnDryRun 的 webhook 会照常产生副作用。
  changes:
    - file: admission_review.ts
      from: |2
              dryRun: attributes.dryRun,
      to: ""

empty-key-ignores-effect:
  killed-by: tolerations.key-and-effect
  mistake:
    en: Ignores the effect of a toleration with an empty key, so a pod that tolerates only NoSchedule gets no defaults.
    zh: 容忍的 key 为空时不再检查 effect，只容忍 NoSchedule 的 Pod 得不到默认容忍。
  changes:
    - file: default_toleration_seconds.ts
      from: return (key === "" || key === taint) && (effect === "" || effect === "NoExecute");
      to: return key === "" || (key === taint && (effect === "" || effect === "NoExecute"));

equivalents-before-rules:
  killed-by: match.which-version
  mistake:
    en: Loops over versions before rules, so the webhook may not get the version that its first matching rule asks for.
    zh: 先遍历版本再遍历规则，webhook 收到的可能不是第一条匹配规则要求的版本。
  changes:
    - file: matcher.ts
      from: |2
          // No rule names the requested version. With matchPolicy Equivalent, a rule for another version of
          // the same resource matches too, and the webhook receives that version.
          for (const rule of rules) {
            for (const equivalent of versions.equivalentResourcesFor(resource, subresource)) {
      to: |2
          for (const equivalent of versions.equivalentResourcesFor(resource, subresource)) {
            // No rule names the requested version. With matchPolicy Equivalent, a rule for another version
            // of the same resource matches too, and the webhook receives that version.
            for (const rule of rules) {

exact-only:
  killed-by: match.policy
  mistake:
    en: Defaults matchPolicy to Exact, so a request in another version bypasses the webhook.
    zh: matchPolicy 默认成了 Exact，换个版本发请求就能绕过 webhook。
  changes:
    - file: matcher.ts
      from: '{ rules = [], matchPolicy = "Equivalent" }: ValidatingWebhook,'
      to: "{ rules = [], matchPolicy }: ValidatingWebhook,"
    - file: matcher.ts
      from: if (matchPolicy === "Exact") return undefined;
      to: if (matchPolicy !== "Equivalent") return undefined;

first-ends-it:
  killed-by: validating.denied
  mistake:
    en: Returns at the first denial without waiting for the other calls, so their warnings are lost.
    zh: 收到第一个拒绝就返回，没有等待其他调用，它们的警告因此丢失。
  changes:
    - file: validating_webhook.ts
      from: |2
            const errors: unknown[] = [];
      to: ""
    - file: validating_webhook.ts
      from: |2
                ).catch((error: unknown) => {
                  errors.push(error);
                }),
      to: |2
                ),
    - file: validating_webhook.ts
      from: |2
            if (errors.length > 0) throw errors[0];
      to: ""

first-in-list:
  killed-by: validating.denied
  mistake:
    en: Allows the request if any one webhook allows it, even if another denies it.
    zh: 只要有一个 webhook 允许就放行，即使别的 webhook 拒绝了。
  changes:
    - file: validating_webhook.ts
      from: if (errors.length > 0) throw errors[0];
      to: if (errors.length === relevant.length && errors.length > 0) throw errors[0];

handles-everything:
  killed-by: chain.skip
  mistake:
    en: Does not check handles(), so a plugin for CREATE also runs on updates.
    zh: 没有检查 handles()，只处理 CREATE 的插件在更新时也被调用。
  changes:
    - file: admission_chain.ts
      from: if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);
      to: await plugin.admit?.(attributes);

ignore-by-default:
  killed-by: policy.failure
  mistake:
    en: Defaults failurePolicy to Ignore instead of Fail.
    zh: failurePolicy 默认成了 Ignore，而不是 Fail。
  changes:
    - file: failure_policy.ts
      from: const open = failurePolicy === "Ignore";
      to: const open = failurePolicy !== "Fail";

judges-itself:
  killed-by: match.exempt
  mistake:
    en: Calls webhooks for webhook configurations, so a broken webhook can block its own removal.
    zh: 针对 webhook 配置的请求也调用了 webhook，出故障的 webhook 就再也删不掉。
  changes:
    - file: matcher.ts
      from: |2
          if (isExempt(attributes.kind)) return undefined;
      to: ""
    - file: matcher.ts
      from: |
        /**
         * Webhooks are never called for webhook configurations or admission policies. Otherwise, a broken
         * webhook could block its own removal.
         */
        function isExempt({ group, kind }: GroupVersionKind): boolean {
          return (
            group === "admissionregistration.k8s.io" &&
            /^(Mutating|Validating)(WebhookConfiguration|AdmissionPolicy|AdmissionPolicyBinding)$/.test(
              kind,
            )
          );
        }

        function invocationOf(
      to: |
        function invocationOf(

key-only:
  killed-by: tolerations.kept
  mistake:
    en: Recognizes only tolerations with the exact key, so a pod that tolerates everything is evicted after 300 s.
    zh: 只认 key 完全相同的容忍，容忍一切的 Pod 也会在 300 s 后被驱逐。
  changes:
    - file: default_toleration_seconds.ts
      from: return (key === "" || key === taint) && (effect === "" || effect === "NoExecute");
      to: return key === taint && (effect === "" || effect === "NoExecute");

last-one-only:
  killed-by: mutating.reinvoke
  mistake:
    en: After a change, calls only the preceding webhook again, instead of all earlier IfNeeded webhooks.
    zh: 对象被修改后，只再次调用了前一个 webhook，漏掉了更早调用过的 IfNeeded webhook。
  changes:
    - file: reinvocation.ts
      from: |2
            for (const uid of this.#previouslyInvoked.splice(0)) this.#reinvoke.add(uid);
      to: |2
            const uid = this.#previouslyInvoked.pop();
            if (uid !== undefined) this.#reinvoke.add(uid);

last-output-not-copied:
  killed-by: mutating.plugin-changes
  mistake:
    en: Saves the object after the first round without copying it, so a plugin's in-place change goes unnoticed.
    zh: 第一轮后保存对象时没有复制，发现不了插件的原地修改。
  changes:
    - file: reinvocation.ts
      from: import { deepCopy, deepEqual } from "@reconcile/api";
      to: import { deepEqual } from "@reconcile/api";
    - file: reinvocation.ts
      from: this.#lastOutput = deepCopy(object);
      to: this.#lastOutput = object;

matches-at-start:
  killed-by: mutating.late-match
  mistake:
    en: Matches all webhooks up front, before earlier ones have changed the object.
    zh: 一开始就选定了所有 webhook，没有考虑前面的 webhook 对对象的修改。
  changes:
    - file: mutating_webhook.ts
      from: |2
            for (const { uid, webhook } of hooksOf(this.#config.configurations())) {
              const invocation = shouldCallHook(webhook, attributes, this.#config);
      to: |2
            const chosen = hooksOf(this.#config.configurations()).map((hook) => ({
              ...hook,
              invocation: shouldCallHook(hook.webhook, attributes, this.#config),
            }));
            for (const { uid, webhook, invocation } of chosen) {

milliseconds:
  killed-by: call.timeout
  mistake:
    en: Treats timeoutSeconds as milliseconds, so calls time out almost immediately.
    zh: 把 timeoutSeconds 当成了毫秒，调用几乎立即超时。
  changes:
    - file: webhook_client.ts
      from: const timer = clock.setTimer(timeoutSeconds * 1000, () => fail("context deadline exceeded"));
      to: const timer = clock.setTimer(timeoutSeconds, () => fail("context deadline exceeded"));

mutates-in-parallel:
  killed-by: chain.mutate
  mistake:
    en: Runs mutating plugins in parallel, so they overwrite each other's changes.
    zh: 并行执行变更插件，它们的修改会互相覆盖。
  changes:
    - file: admission_chain.ts
      from: |2
            for (const plugin of this.#plugins) {
              if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);
            }
      to: |2
            await Promise.all(
              this.#plugins.map((plugin) =>
                plugin.handles(attributes.operation) ? plugin.admit?.(attributes) : undefined,
              ),
            );

namespace-first:
  killed-by: match.namespace-selector
  mistake:
    en: Looks up the namespace before the other checks, so a webhook that does not match can still fail the request.
    zh: 先查询命名空间再做其他检查，不匹配的 webhook 也可能让请求失败。
  changes:
    - file: matcher.ts
      from: |2
          if (invocation === undefined) return undefined;
      to: |2
          if (invocation === undefined) return undefined;
          const inNamespace = namespaceMatches(
            labelSelectorAsSelector(webhook.namespaceSelector ?? {}),
            attributes,
            namespaces,
          );
    - file: matcher.ts
      from: |2
            return undefined;
      to: |2
            return undefined;
          if (!inNamespace) return undefined;

namespace-is-namespaced:
  killed-by: rules.scope
  mistake:
    en: Treats a Namespace as namespaced, because its request has a namespace.
    zh: 因为请求带有 namespace 字段，就把 Namespace 当成了命名空间级别的资源。
  changes:
    - file: rules.ts
      from: inScope(rule.scope, attributes.namespace, resource) &&
      to: inScope(rule.scope, attributes.namespace) &&
    - file: rules.ts
      from: |
        function inScope(
          scope: RuleWithOperations["scope"],
          namespace: string,
          { group, resource }: GroupVersionResource,
        ): boolean {
      to: |
        function inScope(scope: RuleWithOperations["scope"], namespace: string): boolean {
    - file: rules.ts
      from: const cluster = namespace === "" || (group === "" && resource === "namespaces");
      to: const cluster = namespace === "";

new-object-only:
  killed-by: match.object-selector
  mistake:
    en: Checks objectSelector only against the new object, so deletions and label removals bypass the webhook.
    zh: objectSelector 只检查新对象，删除对象或去掉标签就能绕过 webhook。
  changes:
    - file: matcher.ts
      from: |
        function objectMatches(
          selector: Selector,
          { object, oldObject }: Readonly<AdmissionAttributes>,
        ): boolean {
      to: |
        function objectMatches(selector: Selector, { object }: Readonly<AdmissionAttributes>): boolean {
    - file: matcher.ts
      from: return selector.empty() || selects(object) || selects(oldObject);
      to: return selector.empty() || selects(object);

not-converted-back:
  killed-by: mutating.equivalent
  mistake:
    en: Does not convert the patched object back from the webhook's version.
    zh: 应用 patch 之后，没有把对象从 webhook 的版本转换回来。
  changes:
    - file: mutating_webhook.ts
      from: |2
              // The patch refers to the version that the webhook received. Convert the object to that
              // version, apply the patch, and convert the result back.
              return versions.convert(
                applyJSONPatch(versions.convert(object, invocation.kind), operations),
                kind,
              );
      to: |2
              return applyJSONPatch(versions.convert(object, invocation.kind), operations);

old-not-converted:
  killed-by: call.equivalent
  mistake:
    en: Converts the new object but not the old one, so the webhook gets two different versions.
    zh: 只转换了新对象而没有转换旧对象，webhook 收到的两个对象版本不同。
  changes:
    - file: admission_review.ts
      from: "...(oldObject === undefined ? {} : { oldObject: converted(oldObject) }),"
      to: "...(oldObject === undefined ? {} : { oldObject }),"

one-by-one:
  killed-by: validating.parallel
  mistake:
    en: Calls validating webhooks one at a time, so their latencies add up.
    zh: 逐个调用验证型 webhook，耗时会累加。
  changes:
    - file: validating_webhook.ts
      from: |2
            await Promise.all(
              relevant.map(({ webhook, invocation }) =>
                underFailurePolicy(webhook, this.#config.log, () =>
                  callWebhook(webhook, false, attributes, invocation, this.#config),
                ).catch((error: unknown) => {
                  errors.push(error);
                }),
              ),
            );
      to: |2
            for (const { webhook, invocation } of relevant) {
              await underFailurePolicy(webhook, this.#config.log, () =>
                callWebhook(webhook, false, attributes, invocation, this.#config),
              ).catch((error: unknown) => {
                errors.push(error);
              });
            }

original-sent:
  killed-by: mutating.order
  mistake:
    en: Sends every webhook the original object, so none sees the earlier changes.
    zh: 发给每个 webhook 的都是原始对象，它们看不到前面的修改。
  changes:
    - file: mutating_webhook.ts
      from: |2
            if (context.isReinvoke && ours.isOutputChanged(attributes.object)) ours.requireReinvoking();
      to: |2
            if (context.isReinvoke && ours.isOutputChanged(attributes.object)) ours.requireReinvoking();
            const original = { ...attributes };
    - file: mutating_webhook.ts
      from: this.#call(webhook, attributes, invocation),
      to: this.#call(webhook, original, invocation),

patch-converts-by-version-only:
  killed-by: mutating.sequences
  mistake:
    en: Compares only the versions of the two kinds, so a patch for another group is applied to the unconverted object.
    zh: 只比较两个 kind 的版本，于是针对另一个组的 patch 被应用到了未转换的对象上。
  changes:
    - file: mutating_webhook.ts
      from: if (invocation.kind === kind) return applyJSONPatch(object, operations);
      to: if (invocation.kind.version === kind.version) return applyJSONPatch(object, operations);

patch-failure-ignored:
  killed-by: mutating.bad-patch
  mistake:
    en: Treats a patch that cannot be applied as a failed call, so Ignore hides the error.
    zh: 把无法应用的 patch 当成调用失败，策略为 Ignore 时错误就被掩盖了。
  changes:
    - file: mutating_webhook.ts
      from: throw newInternalError(error as Error);
      to: throw new CallingWebhookError(webhook.name, (error as Error).message);

patch-not-decoded:
  killed-by: mutating.patch
  mistake:
    en: Parses the patch as JSON without decoding the base64 first.
    zh: 没有先做 base64 解码，就把 patch 当作 JSON 解析。
  changes:
    - file: mutating_webhook.ts
      from: |
        import { decodeBase64 } from "./base64";
      to: ""
    - file: mutating_webhook.ts
      from: "const operations: unknown = JSON.parse(decodeBase64(patch));"
      to: "const operations: unknown = JSON.parse(patch);"

patch-of-other-version:
  killed-by: mutating.equivalent
  mistake:
    en: Applies a patch for another version without converting the object first.
    zh: 没有先转换对象，就应用了针对另一个版本的 patch。
  changes:
    - file: mutating_webhook.ts
      from: |2
              if (invocation.kind === kind) return applyJSONPatch(object, operations);
              // The patch refers to the version that the webhook received. Convert the object to that
              // version, apply the patch, and convert the result back.
              return versions.convert(
                applyJSONPatch(versions.convert(object, invocation.kind), operations),
                kind,
              );
      to: |2
              return applyJSONPatch(object, operations);

plugin-without-this:
  killed-by: chain.mutate
  mistake:
    en: Stores a plugin's `admit` in a variable and calls that, so a plugin that uses `this` throws.
    zh: 先把插件的 `admit` 存进变量再调用，用到 `this` 的插件会抛出异常。
  changes:
    - file: admission_chain.ts
      from: if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);
      to: "const { admit } = plugin;\n      if (plugin.handles(attributes.operation)) await admit?.(attributes);"

plugins-not-again:
  killed-by: mutating.plugins-again
  mistake:
    en: Reruns the plugins only after an IfNeeded webhook's change, instead of after any webhook's change.
    zh: 只有 IfNeeded 的 webhook 修改对象才重新执行插件，其他 webhook 的修改被漏掉了。
  changes:
    - file: mutating_webhook.ts
      from: |2
                context.shouldReinvoke = true;
      to: |2
                if (!context.isReinvoke && webhook.reinvocationPolicy === "IfNeeded")
                  context.shouldReinvoke = true;

plugins-unseen:
  killed-by: mutating.plugins-again
  mistake:
    en: Does not check in the second round whether plugins have changed the object.
    zh: 第二轮没有检查插件是否修改过对象。
  changes:
    - file: mutating_webhook.ts
      from: |2
            // In the second round, an earlier plugin may have changed the object since the webhooks last
            // saw it. In that case, all IfNeeded webhooks from the first round are called again.
            if (context.isReinvoke && ours.isOutputChanged(attributes.object)) ours.requireReinvoking();
      to: ""

policy-forgotten:
  killed-by: validating.failure
  mistake:
    en: Does not read failurePolicy, so every failed call is ignored.
    zh: 没有读取 failurePolicy，所有调用失败都被忽略。
  changes:
    - file: validating_webhook.ts
      from: |
        import { underFailurePolicy } from "./failure_policy";
      to: ""
    - file: validating_webhook.ts
      from: |2
                underFailurePolicy(webhook, this.#config.log, () =>
                  callWebhook(webhook, false, attributes, invocation, this.#config),
                ).catch((error: unknown) => {
                  errors.push(error);
                }),
      to: |2
                callWebhook(webhook, false, attributes, invocation, this.#config).catch(
                  (error: unknown) => {
                    if ((error as Error).name === "StatusError") errors.push(error);
                  },
                ),

reinvocation-by-webhook-name:
  killed-by: mutating.who-is-marked
  mistake:
    en: Tracks webhooks by name instead of uid, so another webhook with the same name is also called again.
    zh: 按名称而不是 uid 标记 webhook，同名的其他 webhook 也被再次调用。
  changes:
    - file: mutating_webhook.ts
      from: for (const { uid, webhook } of hooksOf(this.#config.configurations())) {
      to: for (const { webhook } of hooksOf(this.#config.configurations())) {
    - file: mutating_webhook.ts
      from: |2
              if (invocation === undefined || (context.isReinvoke && !ours.shouldReinvoke(uid))) continue;
      to: |2
              if (invocation === undefined || (context.isReinvoke && !ours.shouldReinvoke(webhook.name)))
                continue;
    - file: mutating_webhook.ts
      from: if (webhook.reinvocationPolicy === "IfNeeded") ours.addPreviouslyInvoked(uid);
      to: if (webhook.reinvocationPolicy === "IfNeeded") ours.addPreviouslyInvoked(webhook.name);

remembers-for-ever:
  killed-by: mutating.each-request
  mistake:
    en: Stores reinvocation state in the plugin, so it leaks from one request to the next.
    zh: 把再次调用的标记存在插件里，一个请求的状态会影响下一个。
  changes:
    - file: mutating_webhook.ts
      from: |2
          constructor(config: WebhookPluginConfig<MutatingWebhookConfiguration>) {
      to: |2
          #ours = new WebhookReinvocation();
          constructor(config: WebhookPluginConfig<MutatingWebhookConfiguration>) {
    - file: mutating_webhook.ts
      from: |2
            const ours =
              (context.values.get(this.name) as WebhookReinvocation | undefined) ??
              new WebhookReinvocation();
            context.values.set(this.name, ours);
      to: |2
            const ours = this.#ours;

second-round-silent:
  killed-by: mutating.reinvoke-once
  mistake:
    en: Ignores changes made in the second round, so later IfNeeded webhooks are not called again.
    zh: 忽略了第二轮中的修改，排在后面的 IfNeeded webhook 不会被再次调用。
  changes:
    - file: mutating_webhook.ts
      from: |2
                ours.requireReinvoking();
      to: |2
                if (!context.isReinvoke) ours.requireReinvoking();

shared-list:
  killed-by: tolerations.own-list
  mistake:
    en: Gives every pod without tolerations the same module-level array, so a later change to one pod affects the others.
    zh: 把同一个模块级数组交给所有没有容忍的 Pod，之后修改其中一个，其他 Pod 也跟着变。
  changes:
    - file: default_toleration_seconds.ts
      from: |
        const unreachable = "node.kubernetes.io/unreachable";
      to: |
        const unreachable = "node.kubernetes.io/unreachable";
        const defaults = [notReady, unreachable].map((key): Toleration => ({
          key,
          operator: "Exists",
          effect: "NoExecute",
          tolerationSeconds: 300,
        }));
    - file: default_toleration_seconds.ts
      from: |2
            const own = spec.tolerations ?? [];
      to: |2
            const own = spec.tolerations ?? [];
            if (own.length === 0) {
              spec.tolerations = defaults;
              return;
            }

sorted-by-webhook:
  killed-by: match.order
  mistake:
    en: Sorts webhooks by name instead of keeping their order within the configuration.
    zh: 按名称给 webhook 排序，没有保持它们在配置里的顺序。
  changes:
    - file: webhook_source.ts
      from: return named.flatMap(({ name, webhooks }) =>
      to: const hooks = named.flatMap(({ name, webhooks }) =>
    - file: webhook_source.ts
      from: |2
          );
      to: |2
          );
          return hooks.sort((a, b) => (a.webhook.name < b.webhook.name ? -1 : 1));

star-is-a-name:
  killed-by: rules.lists
  mistake:
    en: Treats * as a literal name, so wildcard rules match nothing.
    zh: 把 * 当成普通名称，通配规则什么都匹配不到。
  changes:
    - file: rules.ts
      from: return items.includes("*") || items.includes(requested);
      to: return items.includes(requested);

star-names-all:
  killed-by: rules.resources
  mistake:
    en: Lets the resource * match subresources, so the webhook is called for every status update.
    zh: 资源通配符 * 也匹配了子资源，每次更新 status 都会调用 webhook。
  changes:
    - file: rules.ts
      from: (subresource === "*" || subresource === attributes.subresource)
      to: (name === "*" || subresource === "*" || subresource === attributes.subresource)

stops-when-open:
  killed-by: mutating.failure
  mistake:
    en: Ends the round after an ignored failure, so later webhooks are never called.
    zh: 忽略一次调用失败后就结束了这一轮，后面的 webhook 不会被调用。
  changes:
    - file: mutating_webhook.ts
      from: |2
              if (mutated !== undefined && !deepEqual(mutated, attributes.object)) {
      to: |2
              if (mutated === undefined) break;
              if (!deepEqual(mutated, attributes.object)) {

sub-resources-too:
  killed-by: tolerations.pods-only
  mistake:
    en: Adds tolerations on subresource requests such as pods/status, which must not change the spec.
    zh: 对 pods/status 等子资源请求也添加容忍，而这类请求不能修改 spec。
  changes:
    - file: default_toleration_seconds.ts
      from: |2
          async admit({ resource, subresource, object }: AdmissionAttributes): Promise<void> {
            if (resource.group !== "" || resource.resource !== "pods" || subresource !== "") return;
      to: |2
          async admit({ resource, object }: AdmissionAttributes): Promise<void> {
            if (resource.group !== "" || resource.resource !== "pods") return;

timer-left:
  killed-by: call.timer
  mistake:
    en: Never stops the timer, so each request stays in memory until its timeout.
    zh: 从不停止定时器，每个请求都会在内存里留到超时。
  changes:
    - file: webhook_client.ts
      from: |2
            answer.then(resolve, (error: unknown) => fail(words(error))).finally(() => timer.stop());
      to: |2
            void timer;
            answer.then(resolve, (error: unknown) => fail(words(error)));

tolerations-replaced:
  killed-by: tolerations.added
  mistake:
    en: Replaces the pod's own tolerations with the defaults instead of appending them.
    zh: 用默认容忍替换了 Pod 原有的容忍，而不是追加。
  changes:
    - file: default_toleration_seconds.ts
      from: if (added.length > 0) spec.tolerations = [...own, ...added];
      to: if (added.length > 0) spec.tolerations = added;

uid-unchecked:
  killed-by: call.invalid
  mistake:
    en: Does not check the response's uid, so it accepts a response to a different request.
    zh: 没有检查响应的 uid，其他请求的响应也会被接受。
  changes:
    - file: admission_review.ts
      from: |
        export function verifyAdmissionResponse(
          uid: string,
      to: |
        export function verifyAdmissionResponse(
          _uid: string,
    - file: admission_review.ts
      from: |2
          if (response.uid !== uid)
            throw new Error(
              `expected response.uid=${JSON.stringify(uid)}, got ${JSON.stringify(response.uid ?? "")}`,
            );
      to: ""

until-it-settles:
  killed-by: chain.second-round
  mistake:
    en: Keeps running rounds while plugins request them, so two conflicting plugins loop forever.
    zh: 只要有插件要求就再执行一轮，两个互相冲突的插件会无限循环。
  changes:
    - file: admission_chain.ts
      from: |2
            await this.#round(attributes);
            if (!reinvocation.shouldReinvoke) return;
            reinvocation.isReinvoke = true;
            await this.#round(attributes);
      to: |2
            for (let round = 0; round < 10; round++) {
              reinvocation.shouldReinvoke = false;
              await this.#round(attributes);
              if (!reinvocation.shouldReinvoke) return;
              reinvocation.isReinvoke = true;
            }

validates-on-the-way:
  killed-by: chain.skip
  mistake:
    en: Runs each plugin's validation right after its mutation, so later changes are never validated.
    zh: 每个插件变更后立即验证，后面的修改就没有经过验证。
  changes:
    - file: admission_chain.ts
      from: |2
              if (plugin.handles(attributes.operation)) await plugin.validate?.(attributes);
      to: |2
              if (plugin.admit === undefined && plugin.handles(attributes.operation))
                await plugin.validate?.(attributes);
    - file: admission_chain.ts
      from: |2
              if (plugin.handles(attributes.operation)) await plugin.admit?.(attributes);
      to: |2
              if (!plugin.handles(attributes.operation)) continue;
              await plugin.admit?.(attributes);
              await plugin.validate?.(attributes);

validators-patch:
  killed-by: validating.never-mutates
  mistake:
    en: Verifies a validating webhook's response as if the webhook were a mutating one, so a patch is silently dropped.
    zh: 按变更型 webhook 检查验证型 webhook 的响应，其中的 patch 被悄悄丢弃而没有报错。
  changes:
    - file: validating_webhook.ts
      from: callWebhook(webhook, false, attributes, invocation, this.#config),
      to: callWebhook(webhook, true, attributes, invocation, this.#config),

version-not-converted:
  killed-by: call.equivalent
  mistake:
    en: Sends the object without converting it to the version the webhook asked for.
    zh: 没有把对象转换成 webhook 要求的版本就发送了。
  changes:
    - file: admission_review.ts
      from: "versions: ResourceVersions,"
      to: "_versions: ResourceVersions,"
    - file: admission_review.ts
      from: |2
          const converted = (one: KubernetesObject) =>
            kind === attributes.kind ? one : versions.convert(one, kind);
      to: |2
          const converted = (one: KubernetesObject) => one;

warnings-of-yes:
  killed-by: call.warnings
  mistake:
    en: Drops the warnings from a webhook that denies the request.
    zh: webhook 拒绝请求时，它的警告被丢掉了。
  changes:
    - file: webhook_client.ts
      from: |2
          attributes.warnings.push(...(response.warnings ?? []));
      to: ""
    - file: webhook_client.ts
      from: |2
          if (!response.allowed) throw deniedBy(name, response.status);
      to: |2
          if (!response.allowed) throw deniedBy(name, response.status);
          attributes.warnings.push(...(response.warnings ?? []));
