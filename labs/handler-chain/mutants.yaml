account-groups-always:
  killed-by: impersonation.accounts
  mistake:
    en: Adds the default service account groups even when the request names its own groups, which grants too much access.
    zh: 请求已经指定了组，却仍然加上 ServiceAccount 的默认组，权限超出了请求的范围。
  changes:
    - file: impersonation.ts
      from: groups.length === 0 && account !== undefined
      to: account !== undefined

account-without-namespace:
  killed-by: impersonation.accounts
  mistake:
    en: Leaves the namespace out of the service account check, so permission to impersonate an account in one namespace applies to every namespace.
    zh: 检查 ServiceAccount 时没带命名空间，一个命名空间的权限就对所有命名空间生效。
  changes:
    - file: impersonation.ts
      from: |2
            account === undefined
              ? about("users", username)
              : about("serviceaccounts", account.name, account.namespace),
      to: |2
            account === undefined ? about("users", username) : about("serviceaccounts", account.name),

anonymous-is-authenticated:
  killed-by: impersonation.accounts
  mistake:
    en: Puts the anonymous user in the group system:authenticated.
    zh: 把匿名用户加入了 system:authenticated 组。
  changes:
    - file: impersonation.ts
      from: 'const known = username === "system:anonymous" ? "system:unauthenticated" : "system:authenticated";'
      to: const known = "system:authenticated";

any-fault-is-stranger:
  killed-by: authn.others-faults
  mistake:
    en: Treats errors from inner handlers as a bad token, so server errors become 401s.
    zh: 把内层处理器的异常当成令牌无效，服务器错误变成了 401。
  changes:
    - file: authentication.ts
      from: |2
            return next({ ...request, headers }, context);
      to: |2
            return next({ ...request, headers }, context).catch(() =>
              errorResponse(newUnauthorized("Unauthorized")),
            );

any-path-is-resource:
  killed-by: info.not-a-resource
  mistake:
    en: Treats a path such as /metrics/api/v1/pods as a resource request, although it does not start with /api or /apis.
    zh: 把 /metrics/api/v1/pods 这类不以 /api 或 /apis 开头的路径当成了资源请求。
  changes:
    - file: request_info.ts
      from: if (parts.length < 3 || (apiPrefix !== "api" && apiPrefix !== "apis")) return none;
      to: if (parts.length < 3 || apiPrefix === "") return none;

audit-before-authentication:
  killed-by: order.stranger
  mistake:
    en: Audits before authenticating, so events have no user and anyone can flood the log.
    zh: 先审计后认证，事件里没有用户，而且任何人都能刷满日志。
  changes:
    - file: chain.ts
      from: |2
            withAuthentication(authenticator),
      to: ""
    - file: chain.ts
      from: |2
            withAudit(audit, clock),
      to: |2
            withAudit(audit, clock),
            withAuthentication(authenticator),

audit-innermost:
  killed-by: order.audit-sees-refusals
  mistake:
    en: Audits only requests that reach the handler, so rejected requests are not logged.
    zh: 只审计到达处理器的请求，被拒绝的请求没有记录。
  changes:
    - file: chain.ts
      from: |2
            withAudit(audit, clock),
      to: ""
    - file: chain.ts
      from: |2
            withAuthorization(authorizer),
      to: |2
            withAuthorization(authorizer),
            withAudit(audit, clock),

authz-first:
  killed-by: order.road
  mistake:
    en: Authorizes the request before authenticating the user.
    zh: 还没认证用户就进行授权。
  changes:
    - file: chain.ts
      from: |2
            withAuthentication(authenticator),
      to: ""
    - file: chain.ts
      from: |2
            withAuthorization(authorizer),
      to: |2
            withAuthorization(authorizer),
            withAuthentication(authenticator),

bad-token-panics:
  killed-by: authn.unauthorized
  mistake:
    en: Lets the authenticator's error propagate, so a bad token causes a 500 instead of a 401.
    zh: 没有捕获认证器的错误，令牌无效时返回 500 而不是 401。
  changes:
    - file: authentication.ts
      from: const result = await authenticator.authenticateRequest(request).catch(() => undefined);
      to: const result = await authenticator.authenticateRequest(request);

binding-without-name:
  killed-by: route.named
  mistake:
    en: Does not pass the name from the path to the storage, so a binding does not identify its pod.
    zh: 没有把路径中的名称传给存储，无法知道 binding 属于哪个 Pod。
  changes:
    - file: router.ts
      from: 'return name === "" ? object : { ...object, metadata: { ...object.metadata, name } };'
      to: return object;

body-unchecked:
  killed-by: route.bodies
  mistake:
    en: Accepts any JSON value as a body, even if it is not an object.
    zh: 任何 JSON 值都被当作合法的请求体，即使它不是对象。
  changes:
    - file: router.ts
      from: |2
          const array = mediaType(request) === "application/json-patch+json";
      to: ""
    - file: router.ts
      from: |2
            if (typeof body === "object" && body !== null && Array.isArray(body) === array)
              return body as T;
      to: |2
            return body as T;
    - file: router.ts
      from: 'throw newBadRequest(`the body of the request is not an ${array ? "array" : "object"} in JSON`);'
      to: throw newBadRequest("the body of the request is not an object in JSON");

core-only:
  killed-by: info.object
  mistake:
    en: Parses every path as if it were in the core group, so apps/v1 is read as the version apps.
    zh: 所有路径都按核心组解析，apps/v1 里的 apps 被当成了版本。
  changes:
    - file: request_info.ts
      from: let apiGroup = "";
      to: const apiGroup = "";
    - file: request_info.ts
      from: |2
            [apiGroup = "", ...parts] = parts;
      to: ""

create-is-200:
  killed-by: route.writes
  mistake:
    en: Responds to a create with 200 instead of 201.
    zh: create 请求返回了 200，而不是 201。
  changes:
    - file: router.ts
      from: 201,
      to: 200,

delete-all-is-delete:
  killed-by: info.collection
  mistake:
    en: Uses the verb delete instead of deletecollection, so permission to delete one pod allows deleting all of them.
    zh: 删除集合时动词用了 delete 而不是 deletecollection，能删一个 Pod 的人就能删掉全部。
  changes:
    - file: request_info.ts
      from: |2
            else verb = "deletecollection";
      to: ""

delete-options-lost:
  killed-by: route.writes
  mistake:
    en: Ignores the body of a delete request, so options such as the grace period are lost.
    zh: 没有读取删除请求的请求体，宽限期等选项被忽略。
  changes:
    - file: router.ts
      from: "return { ...optionsOf(request.url), ...(request.body ? bodyOf<object>(request) : {}) };"
      to: return { ...optionsOf(request.url) };

envelope-answered:
  killed-by: route.writes
  mistake:
    en: Responds to an update with the storage's whole result instead of the object inside it.
    zh: update 的响应是存储返回的整个结果，而不是其中的对象。
  changes:
    - file: router.ts
      from: |2
              const { object, created } = await storage.update(
                where,
                name,
                bodyOf<KubernetesObject>(request),
                options,
              );
              return objectResponse(created ? 201 : 200, object);
      to: |2
              const object = await storage.update(where, name, bodyOf<KubernetesObject>(request), options);
              return objectResponse(object.created ? 201 : 200, object as never);

everything-is-refusal:
  killed-by: route.errors
  mistake:
    en: Turns unexpected storage errors into responses instead of rethrowing them, so they are never logged.
    zh: 把存储的意外异常也转换成响应而没有继续抛出，日志里没有记录。
  changes:
    - file: router.ts
      from: |
        import {
          newBadRequest,
          newGenericServerResponse,
          newMethodNotSupported,
          StatusError,
        } from "@reconcile/api";
      to: |
        import { newBadRequest, newGenericServerResponse, newMethodNotSupported } from "@reconcile/api";
    - file: router.ts
      from: |2
              if (error instanceof StatusError) return errorResponse(error);
              throw error;
      to: |2
              return errorResponse(error);

exempt-request-leaks-slot:
  killed-by: limit.balance
  mistake:
    en: Counts a system:masters request that is over the limit but never releases it, so each one leaks a slot.
    zh: 超过上限的 system:masters 请求被计了数却从不释放，每个都会泄漏一个名额。
  changes:
    - file: max_in_flight.ts
      from: "if (reading ? reads >= readOnly : writes >= mutating) {"
      to: "if (reading ? ++reads > readOnly : ++writes > mutating) {"
    - file: max_in_flight.ts
      from: |2
              if (user?.groups?.includes("system:masters")) return next(request, context);
      to: |2
              if (user?.groups?.includes("system:masters")) return next(request, context);
              if (reading) reads--;
              else writes--;
    - file: max_in_flight.ts
      from: |2
            if (reading) reads++;
            else writes++;
      to: ""

faults-wait:
  killed-by: timeout.faults
  mistake:
    en: Ignores the handler's error in withTimeout, so it shows up as a timeout a minute later.
    zh: withTimeout 没有处理异常，错误要等一分钟后才以超时的形式出现。
  changes:
    - file: timeout.ts
      from: |2
            return new Promise<HttpResponse>((resolve, reject) => {
              const timer = clock.setTimer(ms, () =>
      to: |2
            return new Promise<HttpResponse>((resolve) => {
              clock.setTimer(ms, () =>
    - file: timeout.ts
      from: |2
              next(request, context)
                .then(resolve, reject)
                .finally(() => timer.stop());
      to: |2
              void next(request, context).then(resolve);

first-answer-counts:
  killed-by: impersonation.acts
  mistake:
    en: Stops after the first successful impersonation check, so groups such as system:masters go unchecked.
    zh: 第一项伪装检查通过就放行，system:masters 等组没有经过检查。
  changes:
    - file: impersonation.ts
      from: |2
              if (decision !== "Allow") return errorResponse(forbidden(attributes, reason));
      to: |2
              if (decision === "Allow") break;
              return errorResponse(forbidden(attributes, reason));

format-unchecked:
  killed-by: route.bodies
  mistake:
    en: Parses every body as JSON, regardless of its content type.
    zh: 不看内容类型，所有请求体都按 JSON 解析。
  changes:
    - file: router.ts
      from: if (!accepted.includes(mediaType(request))) {
      to: if (accepted.length === 0) {

group-header-kept:
  killed-by: impersonation.headers
  mistake:
    en: Removes the impersonate-user header but leaves impersonate-group, so a downstream server rejects the request.
    zh: 只移除了 impersonate-user 头，留下了 impersonate-group，下游服务器会拒绝该请求。
  changes:
    - file: impersonation.ts
      from: Object.entries(request.headers).filter(([name]) => !name.startsWith("impersonate-")),
      to: Object.entries(request.headers).filter(([name]) => name !== "impersonate-user"),

group-version-is-resource:
  killed-by: info.not-a-resource
  mistake:
    en: Treats /apis/apps/v1 as a resource request, so discovery requires permission for a resource that does not exist.
    zh: 把 /apis/apps/v1 当成资源请求，导致 discovery 请求要按一种并不存在的资源来授权。
  changes:
    - file: request_info.ts
      from: |2
            if (parts.length < 3) return { ...none, apiPrefix };
      to: ""

group-without-user:
  killed-by: impersonation.forbidden
  mistake:
    en: Ignores impersonated groups when no user is given, so the request runs with the sender's full permissions.
    zh: 只指定组而没有用户时直接忽略，请求仍以发送者的全部权限执行。
  changes:
    - file: impersonation.ts
      from: |
        import { newInternalError } from "@reconcile/api";
      to: ""
    - file: impersonation.ts
      from: |2
            if (username === undefined)
              return errorResponse(
                newInternalError(`requested [${groups.join(" ")}] without impersonating a user`),
              );
      to: |2
            if (username === undefined) return next(withoutImpersonation(request), context);

groups-dropped:
  killed-by: impersonation.acts
  mistake:
    en: Impersonates the user but drops the requested groups.
    zh: 伪装了用户，却丢掉了请求指定的组。
  changes:
    - file: impersonation.ts
      from: context.user = actingAs(username, groups);
      to: context.user = actingAs(username, []);

groups-unasked:
  killed-by: impersonation.acts
  mistake:
    en: Checks permission for the user but not the groups, so anyone who can impersonate can become an administrator.
    zh: 只检查用户而不检查组，有伪装权限的人都能成为管理员。
  changes:
    - file: impersonation.ts
      from: |2
            ...groups.map((group) => about("groups", group)),
      to: ""

head-forgotten:
  killed-by: info.verbs
  mistake:
    en: Does not map HEAD to get, so HEAD requests have an empty verb.
    zh: 没有把 HEAD 映射为 get，HEAD 请求的动词为空。
  changes:
    - file: request_info.ts
      from: |2
          HEAD: "get",
      to: ""

headers-kept:
  killed-by: impersonation.headers
  mistake:
    en: Leaves the impersonation headers in place, so a downstream server applies them again.
    zh: 没有移除伪装请求头，下游服务器会再伪装一次。
  changes:
    - file: impersonation.ts
      from: |
        import type {
          Authorizer,
          AuthorizerAttributes,
          Filter,
          HttpRequest,
          UserInfo,
        } from "@reconcile/api";
      to: |
        import type { Authorizer, AuthorizerAttributes, Filter, UserInfo } from "@reconcile/api";
    - file: impersonation.ts
      from: return next(withoutImpersonation(request), context);
      to: return next(request, context);
    - file: impersonation.ts
      from: |
        
        function withoutImpersonation(request: HttpRequest): HttpRequest {
          return {
            ...request,
            headers: Object.fromEntries(
              Object.entries(request.headers).filter(([name]) => !name.startsWith("impersonate-")),
            ),
          };
        }
      to: ""

impersonates-in-a-copy:
  killed-by: impersonation.context
  mistake:
    en: Stores the impersonated user in a copy of the context, so outer filters never see it.
    zh: 把被扮演的用户存进了上下文的副本，外层过滤器看不到。
  changes:
    - file: impersonation.ts
      from: context.impersonator = user;
      to: "context = { ...context, impersonator: user };"

impersonation-last:
  killed-by: order.impersonate-first
  mistake:
    en: Authorizes the sender instead of the impersonated user.
    zh: 授权检查的是发送者，而不是被伪装的用户。
  changes:
    - file: chain.ts
      from: |2
            withImpersonation(authorizer),
      to: ""
    - file: chain.ts
      from: |2
            withAuthorization(authorizer),
      to: |2
            withAuthorization(authorizer),
            withImpersonation(authorizer),

keeps-own-groups:
  killed-by: impersonation.acts
  mistake:
    en: Gives the impersonated user the sender's groups.
    zh: 让被伪装的用户继承了发送者的组。
  changes:
    - file: impersonation.ts
      from: context.user = actingAs(username, groups);
      to: context.user = { ...user, username };
    - file: impersonation.ts
      from: |
        /**
         * Builds the impersonated user. If the request names no groups, the user gets the default groups
         * for its kind of account.
         */
        function actingAs(username: string, groups: readonly string[]): UserInfo {
          const account = serviceAccount(username);
          const own =
            groups.length === 0 && account !== undefined
              ? ["system:serviceaccounts", `system:serviceaccounts:${account.namespace}`]
              : [...groups];
          const known = username === "system:anonymous" ? "system:unauthenticated" : "system:authenticated";
          return { username, groups: own.includes(known) ? own : [...own, known] };
        }

        function serviceAccount(
      to: |
        function serviceAccount(

limit-before-authentication:
  killed-by: order.stranger
  mistake:
    en: Applies the in-flight limit before authentication, so unauthenticated clients can use up every slot.
    zh: 先限流后认证，未认证的客户端就能占满所有名额。
  changes:
    - file: chain.ts
      from: |2
            withTimeout(clock, requestTimeout),
      to: |2
            withTimeout(clock, requestTimeout),
            withMaxInFlight(limits),
    - file: chain.ts
      from: |2
            withImpersonation(authorizer),
            withMaxInFlight(limits),
      to: |2
            withImpersonation(authorizer),

limit-before-impersonation:
  killed-by: order.limit-after-impersonation
  mistake:
    en: Applies the in-flight limit before impersonation, so an administrator stays exempt while impersonating a regular user.
    zh: 先限流后伪装，管理员伪装成普通用户时仍不受限制。
  changes:
    - file: chain.ts
      from: |2
            withImpersonation(authorizer),
      to: ""
    - file: chain.ts
      from: |2
            withMaxInFlight(limits),
      to: |2
            withMaxInFlight(limits),
            withImpersonation(authorizer),

limit-last:
  killed-by: order.limit-before-authorization
  mistake:
    en: Calls the authorizer, which may be a slow webhook, before checking the in-flight limit.
    zh: 还没检查并发上限，就先调用授权器（它可能是很慢的 webhook）。
  changes:
    - file: chain.ts
      from: |2
            withMaxInFlight(limits),
      to: ""
    - file: chain.ts
      from: |2
            withAuthorization(authorizer),
      to: |2
            withAuthorization(authorizer),
            withMaxInFlight(limits),

limit-unaudited:
  killed-by: order.audit-sees-refusals
  mistake:
    en: Applies the in-flight limit before auditing, so 429s are missing from the audit log.
    zh: 先限流后审计，审计日志里看不到 429。
  changes:
    - file: chain.ts
      from: |2
            withAuthentication(authenticator),
      to: |2
            withAuthentication(authenticator),
            withMaxInFlight(limits),
    - file: chain.ts
      from: |2
            withImpersonation(authorizer),
            withMaxInFlight(limits),
      to: |2
            withImpersonation(authorizer),

namespace-in-itself:
  killed-by: route.reads
  mistake:
    en: Treats a Namespace's name only as the request's namespace, so the Namespace object itself cannot be found.
    zh: 只把 Namespace 的名称当作请求的命名空间，导致找不到 Namespace 对象本身。
  changes:
    - file: router.ts
      from: |2
          const rightScope = found?.namespaced
            ? info.namespace !== "" || acrossAll
            : info.namespace === "" || info.resource === "namespaces";
      to: |2
          const rightScope = found?.namespaced ? info.namespace !== "" || acrossAll : info.namespace === "";

namespace-status-lost:
  killed-by: info.namespaces
  mistake:
    en: Treats a Namespace's status subresource as a resource named "status" in that namespace.
    zh: 把 Namespace 的 status 子资源当成了该命名空间里名为 status 的资源。
  changes:
    - file: request_info.ts
      from: |
        /**
         * After `/namespaces/<name>/`, these segments are subresources of the Namespace itself, not
         * resources inside it.
         */
        const namespaceSubresources = ["status", "finalize"];
      to: ""
    - file: request_info.ts
      from: if (parts[2] !== undefined && !namespaceSubresources.includes(parts[2])) parts = parts.slice(2);
      to: if (parts[2] !== undefined) parts = parts.slice(2);

no-opinion-allows:
  killed-by: authz.forbidden
  mistake:
    en: Rejects only Deny, so a NoOpinion decision lets the request through.
    zh: 只拒绝 Deny，NoOpinion 也被放行了。
  changes:
    - file: authorization.ts
      from: return decision === "Allow"
      to: return decision !== "Deny"

no-retry-after:
  killed-by: limit.too-many
  mistake:
    en: Sends a 429 without Retry-After, so clients fail instead of retrying.
    zh: 返回 429 时没带 Retry-After，客户端会直接报错而不是重试。
  changes:
    - file: max_in_flight.ts
      from: 'headers: { "content-type": "text/plain; charset=utf-8", "retry-after": "1" },'
      to: 'headers: { "content-type": "text/plain; charset=utf-8" },'

no-timeout:
  killed-by: order.timeout
  mistake:
    en: Has no timeout, so a hung request holds its slot forever.
    zh: 没有超时，卡住的请求会一直占着名额。
  changes:
    - file: chain.ts
      from: |2
            withTimeout(clock, requestTimeout),
      to: ""

one-counter:
  killed-by: limit.too-many
  mistake:
    en: Counts reads and writes together, so a flood of lists blocks writes.
    zh: 读和写合并计数，大量 list 会把写请求挡在外面。
  changes:
    - file: max_in_flight.ts
      from: const reading = ["get", "list", "watch"].includes(info.verb);
      to: const reading = info.verb !== "";

options-unread:
  killed-by: route.reads
  mistake:
    en: Drops the request's options, so a list with a selector returns everything.
    zh: 丢掉了请求的选项，带选择器的 list 会返回全部对象。
  changes:
    - file: router.ts
      from: return objectResponse(200, await storage.list(where, options));
      to: return objectResponse(200, await storage.list(where, {}));

panic-silent:
  killed-by: panic.recovers
  mistake:
    en: Responds with a 500 but does not log the error.
    zh: 返回了 500，却没有把错误记入日志。
  changes:
    - file: panic_recovery.ts
      from: |2
            } catch (error) {
              log.warn(`apiserver panic'd on ${request.method} ${request.url}`, { error: String(error) });
      to: |2
            } catch {

panic-swallowed:
  killed-by: audit.stages
  mistake:
    en: Turns the handler's error into a response instead of rethrowing it, so outer filters never see it.
    zh: 把处理器的异常转换成响应而没有继续抛出，外层过滤器看不到它。
  changes:
    - file: audit.ts
      from: throw error;
      to: 'return { status: 500, headers: {}, body: "" };'

panic-unnoted:
  killed-by: audit.stages
  mistake:
    en: Records no Panic audit event when the handler throws.
    zh: 处理器抛出异常时，没有记录 Panic 审计事件。
  changes:
    - file: audit.ts
      from: |2
            try {
              const response = await next(request, context);
              note(
                context.info && isLongRunning(context.info) && response.status === 200
                  ? "ResponseStarted"
                  : "ResponseComplete",
                response.status,
              );
              return response;
            } catch (error) {
              note("Panic", 500);
              throw error;
            }
      to: |2
            const response = await next(request, context);
            note(
              context.info && isLongRunning(context.info) && response.status === 200
                ? "ResponseStarted"
                : "ResponseComplete",
              response.status,
            );
            return response;

parts-from-root:
  killed-by: info.subresource
  mistake:
    en: Starts parts at the API prefix instead of at the resource.
    zh: parts 从 API 前缀开始，而不是从资源开始。
  changes:
    - file: request_info.ts
      from: parts,
      to: 'parts: path.split("/").filter((part) => part !== ""),'

place-lost-on-error:
  killed-by: limit.failures
  mistake:
    en: Releases a slot only on success, so every failed request leaks one.
    zh: 只在成功时释放名额，每个失败的请求都会泄漏一个。
  changes:
    - file: max_in_flight.ts
      from: |2
            try {
              return await next(request, context);
            } finally {
              if (reading) reads--;
              else writes--;
            }
      to: |2
            const response = await next(request, context);
            if (reading) reads--;
            else writes--;
            return response;

recovery-innermost:
  killed-by: order.panic-outermost
  mistake:
    en: Recovers only from errors in the handler, so an error in a filter breaks the connection.
    zh: 只捕获处理器的异常，过滤器出错会导致连接中断。
  changes:
    - file: chain.ts
      from: |2
            withPanicRecovery(log),
      to: ""
    - file: chain.ts
      from: |2
            withAuthorization(authorizer),
      to: |2
            withAuthorization(authorizer),
            withPanicRecovery(log),

refused-watch-started:
  killed-by: audit.refused
  mistake:
    en: Audits a rejected watch as ResponseStarted, so it is never recorded as complete.
    zh: 把被拒绝的 watch 记为 ResponseStarted，它的结束永远不会被记录。
  changes:
    - file: audit.ts
      from: |2
                context.info && isLongRunning(context.info) && response.status === 200
                  ? "ResponseStarted"
                  : "ResponseComplete",
      to: |2
                context.info && isLongRunning(context.info) ? "ResponseStarted" : "ResponseComplete",

rejects-masters:
  killed-by: limit.exempt
  mistake:
    en: Rejects requests from system:masters too, so an administrator cannot reach an overloaded server.
    zh: 连 system:masters 的请求也拒绝，管理员无法访问过载的服务器。
  changes:
    - file: max_in_flight.ts
      from: if (user?.groups?.includes("system:masters")) return next(request, context);
      to: ""

scope-ignored:
  killed-by: route.unknown
  mistake:
    en: Ignores the resource's scope, so it serves nodes inside a namespace and pods outside one.
    zh: 不检查资源的作用域，带命名空间的 Node 请求和不带命名空间的 Pod 请求都被接受。
  changes:
    - file: router.ts
      from: |2
          if (found === undefined || !rightScope)
      to: |2
          void rightScope;
          if (found === undefined)

scope-unsaid:
  killed-by: authz.forbidden
  mistake:
    en: Leaves the namespace or cluster scope out of the 403 message.
    zh: 403 的消息里没有写明命名空间或集群范围。
  changes:
    - file: authorization.ts
      from: 'const where = namespace === "" ? "at the cluster scope" : `in the namespace "${namespace}"`;'
      to: const where = `in the namespace "${namespace}"`;

selector-ignored:
  killed-by: info.selectors
  mistake:
    en: Ignores a field selector on metadata.name, so an authorization rule for one named object does not allow watching that object.
    zh: 忽略了 metadata.name 字段选择器，即使授权规则允许访问该对象，对它的 watch 也会被拒绝。
  changes:
    - file: request_info.ts
      from: let name = ownName;
      to: const name = ownName;
    - file: request_info.ts
      from: if (verb !== "deletecollection") name = nameSelected(selectors.fieldSelector);
      to: void nameSelected;

selector-trusted:
  killed-by: info.selectors
  mistake:
    en: Accepts any name from a field selector, even one that is not a valid path segment.
    zh: 字段选择器里的名称一律接受，即使它不是合法的路径段。
  changes:
    - file: request_info.ts
      from: import { isPathSegment, queryOf } from "./query";
      to: import { queryOf } from "./query";
    - file: request_info.ts
      from: 'return isPathSegment(name) ? name : "";'
      to: return name;

stranger-is-nobody:
  killed-by: authn.unauthorized
  mistake:
    en: Lets a request without credentials through instead of responding with 401.
    zh: 放行了没有凭据的请求，而不是返回 401。
  changes:
    - file: authentication.ts
      from: |2
            if (result === undefined) return errorResponse(newUnauthorized("Unauthorized"));
            context.user = result.user;
      to: |2
            if (result === undefined && request.headers.authorization !== undefined)
              return errorResponse(newUnauthorized("Unauthorized"));
            context.user = result?.user ?? { username: "" };

subresource-falls-back:
  killed-by: route.unknown
  mistake:
    en: Falls back to the parent resource for an unknown subresource, so a GET of scale returns the object itself.
    zh: 子资源不存在时退回到主资源，GET scale 返回的是对象本身。
  changes:
    - file: router.ts
      from: 'const path = info.subresource === "" ? info.resource : `${info.resource}/${info.subresource}`;'
      to: 'const path = info.subresource === "status" ? `${info.resource}/status` : info.resource;'

subresource-in-name:
  killed-by: info.subresource
  mistake:
    en: Does not parse the subresource, so permission to update a pod also allows updating its status.
    zh: 没有解析子资源，能更新 Pod 的人也就能更新它的 status。
  changes:
    - file: request_info.ts
      from: const [resource = "", ownName = "", third = ""] = parts;
      to: const [resource = "", ownName = ""] = parts;
    - file: request_info.ts
      from: 'const subresource = verb === "proxy" ? "" : third;'
      to: const subresource = "";

subresource-unasked:
  killed-by: authz.asks
  mistake:
    en: Does not pass the subresource to the authorizer.
    zh: 没有把子资源传给授权器。
  changes:
    - file: authorization.ts
      from: 'subresource: info?.subresource ?? "",'
      to: 'subresource: "",'

timeout-before-info:
  killed-by: order.timeout
  mistake:
    en: Applies the timeout before parsing the request, so watches are not recognized and end after a minute.
    zh: 先设超时后解析请求，识别不出 watch，它一分钟后就会被中断。
  changes:
    - file: chain.ts
      from: |2
            withRequestInfo(),
      to: ""
    - file: chain.ts
      from: |2
            withTimeout(clock, requestTimeout),
      to: |2
            withTimeout(clock, requestTimeout),
            withRequestInfo(),

timeout-in-seconds:
  killed-by: timeout.ends
  mistake:
    en: Treats the timeout as seconds instead of milliseconds, so requests do not time out when they should.
    zh: 把超时时间的单位当成了秒，请求不会按时超时。
  changes:
    - file: timeout.ts
      from: const timer = clock.setTimer(ms, () =>
      to: const timer = clock.setTimer(ms * 1000, () =>

timeout-innermost:
  killed-by: order.timeout
  mistake:
    en: Applies the timeout only to the handler, so a hung authenticator blocks the request forever.
    zh: 超时只覆盖处理器，认证器卡住时请求会一直等下去。
  changes:
    - file: chain.ts
      from: |2
            withTimeout(clock, requestTimeout),
      to: ""
    - file: chain.ts
      from: |2
            withAuthorization(authorizer),
      to: |2
            withAuthorization(authorizer),
            withTimeout(clock, requestTimeout),

timer-left:
  killed-by: timeout.timer
  mistake:
    en: Never stops the timer, so every request stays in memory for a minute.
    zh: 从不停止定时器，每个请求都会在内存里留一分钟。
  changes:
    - file: timeout.ts
      from: |2
            return new Promise<HttpResponse>((resolve, reject) => {
              const timer = clock.setTimer(ms, () =>
      to: |2
            const late = new Promise<HttpResponse>((resolve) => {
              clock.setTimer(ms, () =>
    - file: timeout.ts
      from: |2
              next(request, context)
                .then(resolve, reject)
                .finally(() => timer.stop());
      to: ""
    - file: timeout.ts
      from: |2
            });
      to: |2
            });
            return Promise.race([next(request, context), late]);

token-passed-on:
  killed-by: authn.user
  mistake:
    en: Forwards the token, so downstream webhooks and aggregated servers could act as the user.
    zh: 把令牌继续往后传，下游的 webhook 和聚合服务器都能冒用该用户。
  changes:
    - file: authentication.ts
      from: |2
            const { authorization: _, ...headers } = request.headers;
            return next({ ...request, headers }, context);
      to: |2
            return next(request, context);

unsupported-is-404:
  killed-by: route.unknown
  mistake:
    en: Responds with 404 instead of 405 for an unsupported verb.
    zh: 动词不受支持时返回了 404，而不是 405。
  changes:
    - file: router.ts
      from: |
        import {
          newBadRequest,
          newGenericServerResponse,
          newMethodNotSupported,
          StatusError,
        } from "@reconcile/api";
      to: |
        import { newBadRequest, newGenericServerResponse, StatusError } from "@reconcile/api";
    - file: router.ts
      from: |2
          const unsupported = () =>
            newMethodNotSupported({ group: info.apiGroup, resource: info.resource }, info.verb);
      to: |2
          const unsupported = () => newGenericServerResponse({ code: 404, verb: info.verb });

user-in-a-copy:
  killed-by: authn.passes-on
  mistake:
    en: Stores the user in a copy of the context, so outer filters never see it.
    zh: 把用户存进了上下文的副本，外层过滤器看不到。
  changes:
    - file: authentication.ts
      from: context.user = result.user;
      to: "context = { ...context, user: result.user };"

watch-alone-is-resource:
  killed-by: info.watch-in-path
  mistake:
    en: Treats a path that ends in "watch" as a resource request, although it names no resource.
    zh: 路径以 watch 结尾、没有资源名，却被当成了资源请求。
  changes:
    - file: request_info.ts
      from: |2
            if (parts.length < 2) return { ...none, apiPrefix, apiGroup, apiVersion };
      to: ""

watch-as-list:
  killed-by: route.watch
  mistake:
    en: Responds to a watch with a list.
    zh: 用 list 的结果响应 watch 请求。
  changes:
    - file: router.ts
      from: |2
              return watchResponse(await storage.watch(where, options));
      to: |2
              void watchResponse;
              return objectResponse(200, await storage.list!(where, options));

watch-needs-true:
  killed-by: info.collection
  mistake:
    en: Recognizes only watch=true, so watch=1 is served as a list.
    zh: 只识别 watch=true，watch=1 被当成了 list。
  changes:
    - file: request_info.ts
      from: return value !== undefined && value !== "false" && value !== "0";
      to: return value === "true";

watch-noted-complete:
  killed-by: audit.stages
  mistake:
    en: Audits an open watch as ResponseComplete instead of ResponseStarted.
    zh: 把刚开始的 watch 记为 ResponseComplete，而不是 ResponseStarted。
  changes:
    - file: audit.ts
      from: |
        import { isLongRunning } from "./long_running";
      to: ""
    - file: audit.ts
      from: |2
              note(
                context.info && isLongRunning(context.info) && response.status === 200
                  ? "ResponseStarted"
                  : "ResponseComplete",
                response.status,
              );
      to: |2
              note("ResponseComplete", response.status);

watch-path-unknown:
  killed-by: info.watch-in-path
  mistake:
    en: Treats "watch" in a legacy path as the resource name.
    zh: 把旧式路径中的 watch 当成了资源名。
  changes:
    - file: request_info.ts
      from: const specialVerbs = ["proxy", "watch"];
      to: const specialVerbs = ["proxy"];

watch-times-out:
  killed-by: timeout.ends
  mistake:
    en: Applies the timeout to watches, so every informer has to reconnect each minute.
    zh: 对 watch 也设置了超时，所有 Informer 每分钟都要重连。
  changes:
    - file: timeout.ts
      from: |
        import { isLongRunning } from "./long_running";
      to: ""
    - file: timeout.ts
      from: |2
            if (context.info && isLongRunning(context.info)) return next(request, context);
      to: ""

watches-count:
  killed-by: limit.exempt
  mistake:
    en: Counts watches toward the in-flight limit, so a few hundred informers use up every slot.
    zh: 把 watch 计入并发上限，几百个 Informer 就能占满名额。
  changes:
    - file: max_in_flight.ts
      from: |
        import { isLongRunning } from "./long_running";
      to: ""
    - file: max_in_flight.ts
      from: if (info === undefined || isLongRunning(info)) return next(request, context);
      to: if (info === undefined) return next(request, context);
