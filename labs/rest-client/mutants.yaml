all-namespaces-in-path:
  killed-by: url.no-namespace
  mistake:
    en: Adds the namespaces segment even when the namespace is empty.
    zh: 命名空间为空时，路径里仍然写了 namespaces。
  changes:
    - file: request.ts
      from: 'const namespace = this.#ns ? ["namespaces", this.#ns] : [];'
      to: 'const namespace = this.#ns !== undefined ? ["namespaces", this.#ns] : [];'

break-is-error:
  killed-by: watch.cut-off
  mistake:
    en: Throws when a watch's connection breaks instead of ending normally, so the caller does not reconnect.
    zh: watch 的连接断开时抛出异常而不是正常结束，调用方不会重连。
  changes:
    - file: stream_watcher.ts
      from: const chunk = await this.#body.read().catch(() => undefined);
      to: const chunk = await this.#body.read();

bucket-overflows:
  killed-by: limiter.cap
  mistake:
    en: Does not cap the bucket at burst, so a long idle period allows a huge burst.
    zh: 令牌数没有以 burst 为上限，长时间空闲后会一次放出大量请求。
  changes:
    - file: rate_limiter.ts
      from: this.#tokens = Math.min(this.#burst, this.#tokens + ((now - this.#last) * this.#rate) / 1000);
      to: this.#tokens = this.#tokens + ((now - this.#last) * this.#rate) / 1000;

bucket-starts-empty:
  killed-by: limiter.burst
  mistake:
    en: Starts with an empty bucket, so the first requests have to wait.
    zh: 令牌桶初始为空，最初的请求也要等待。
  changes:
    - file: rate_limiter.ts
      from: this.#tokens = burst;
      to: this.#tokens = 0;

bucket-without-debt:
  killed-by: limiter.burst
  mistake:
    en: Does not reserve a token in wait(), so all waiting requests go out together.
    zh: wait() 没有预支令牌，所有等待的请求会同时发出。
  changes:
    - file: rate_limiter.ts
      from: |2
            this.#tokens -= 1;
            if (this.#tokens < 0) await this.#clock.sleep((-this.#tokens / this.#rate) * 1000);
      to: |2
            if (this.#tokens >= 1) this.#tokens -= 1;
            else await this.#clock.sleep(1000 / this.#rate);

chunk-is-event:
  killed-by: watch.chunks
  mistake:
    en: Treats each chunk as one event, although chunks can end anywhere.
    zh: 把一个数据块当成一个事件，而数据块可能在任意位置断开。
  changes:
    - file: stream_watcher.ts
      from: |2
          /** The text that has been received but not yet returned as a line. */
          #rest = "";
      to: ""
    - file: stream_watcher.ts
      from: |2
              const end = this.#rest.indexOf("\n");
              if (end >= 0) {
                const line = this.#rest.slice(0, end).trim();
                this.#rest = this.#rest.slice(end + 1);
                if (line !== "") return line;
                continue;
              }
      to: ""
    - file: stream_watcher.ts
      from: this.#rest += chunk;
      to: if (chunk.trim() !== "") return chunk;

code-before-body:
  killed-by: send.status-error
  mistake:
    en: Checks the HTTP status before the body, so a failure Status in a 200 response is returned as a normal result.
    zh: 先看状态码后看响应体，状态码为 200 的失败 Status 被当成了正常对象。
  changes:
    - file: result.ts
      from: |2
          if (isStatus(object) && object.status === "Failure") throw new StatusError(object);
      to: ""
    - file: result.ts
      from: |2
          if (response.status >= 200 && response.status <= 206) return object as T;
      to: |2
          if (response.status >= 200 && response.status <= 206) return object as T;
          if (isStatus(object) && object.status === "Failure") throw new StatusError(object);

core-is-a-group:
  killed-by: url.core
  mistake:
    en: Uses /apis for the core group instead of /api.
    zh: 核心组的路径用了 /apis，而不是 /api。
  changes:
    - file: request.ts
      from: |2
            this.#prefix =
              client.group === "" ? ["api", client.version] : ["apis", client.group, client.version];
      to: |2
            this.#prefix = ["apis", client.group, client.version];

delete-collection-options-in-query:
  killed-by: typed.arguments
  mistake:
    en: Sends deleteCollection's delete options in the query instead of the body.
    zh: deleteCollection 把删除选项放在了查询参数里，而不是请求体里。
  changes:
    - file: resource_client.ts
      from: await this.#on(this.#client.delete()).versionedParams(listOptions).body(options).do();
      to: await this.#on(this.#client.delete()).versionedParams({ ...options, ...listOptions }).do();

delete-options-in-query:
  killed-by: typed.verbs
  mistake:
    en: Sends delete options in the query instead of the body.
    zh: 把删除选项放在了查询参数里，而不是请求体里。
  changes:
    - file: resource_client.ts
      from: await this.#on(this.#client.delete()).name(name).body(options).do();
      to: await this.#on(this.#client.delete()).name(name).versionedParams(options).do();

double-slash:
  killed-by: url.subresource
  mistake:
    en: Keeps the slashes at the ends of a segment, so the path can have two in a row.
    zh: 保留了路径片段两端的斜杠，路径里可能出现连续两个斜杠。
  changes:
    - file: request.ts
      from: |2
              .flatMap((segment) => segment.split("/"))
      to: ""

empty-chunk-ends:
  killed-by: watch.chunks
  mistake:
    en: Treats an empty chunk as the end of the stream.
    zh: 把空数据块当成了流的结尾。
  changes:
    - file: stream_watcher.ts
      from: if (chunk === undefined) return undefined;
      to: if (!chunk) return undefined;

error-lost:
  killed-by: send.connection
  mistake:
    en: Returns no response after the last failed attempt instead of throwing, so the connection error is lost.
    zh: 最后一次尝试失败后没有抛出异常，连接错误因此丢失。
  changes:
    - file: retry.ts
      from: |2
            let error: unknown;
      to: ""
    - file: retry.ts
      from: |2
            } catch (failure) {
              error = failure;
      to: |2
            } catch {
    - file: retry.ts
      from: |2
              if (response) return response;
              throw error;
      to: |2
              return response as HttpResponse;

forbidden-is-fatal:
  killed-by: discovery.groups
  mistake:
    en: Fails discovery if /api or /apis is forbidden, instead of treating it as empty.
    zh: 无权访问 /api 或 /apis 时整个调用失败，而没有按空结果处理。
  changes:
    - file: discovery.ts
      from: import { isForbidden, isNotFound } from "@reconcile/api";
      to: import { isNotFound } from "@reconcile/api";
    - file: discovery.ts
      from: if (isNotFound(error) || isForbidden(error)) return undefined;
      to: if (isNotFound(error)) return undefined;

forgets-the-rest:
  killed-by: watch.chunks
  mistake:
    en: Discards everything after the first line of a chunk.
    zh: 丢掉了数据块里第一行之后的内容。
  changes:
    - file: stream_watcher.ts
      from: this.#rest = this.#rest.slice(end + 1);
      to: this.#rest = "";

gives-up-on-reset:
  killed-by: send.connection
  mistake:
    en: Does not retry a GET after a connection failure, so every API server restart causes errors.
    zh: 连接失败后不重试 GET，API Server 每次重启都会导致报错。
  changes:
    - file: retry.ts
      from: |2
              // Retry only reads. A write may have taken effect before the connection failed, and only the
              // caller knows whether it is safe to repeat.
              if (request.method === "GET") wait = 1;
      to: ""

goes-on-after-garbage:
  killed-by: watch.garbage
  mistake:
    en: Keeps reading after an invalid line instead of ending the watch.
    zh: 遇到无效的行之后继续读取，没有结束 watch。
  changes:
    - file: stream_watcher.ts
      from: |2
              // End the watch, because after a malformed line it is unclear where the next event begins.
              this.stop();
      to: ""

group-without-version:
  killed-by: url.named-group
  mistake:
    en: Leaves the version out of a named group's path.
    zh: 具名组的路径里漏掉了版本。
  changes:
    - file: request.ts
      from: |2
            this.#prefix =
              client.group === "" ? ["api", client.version] : ["apis", client.group, client.version];
      to: |2
            this.#prefix = client.group === "" ? ["api", client.version] : ["apis", client.group];

half-line-is-event:
  killed-by: watch.cut-off
  mistake:
    en: Tries to decode a truncated last line, and reports a spurious error.
    zh: 尝试解析被截断的最后一行，产生了不该有的错误。
  changes:
    - file: stream_watcher.ts
      from: |2
              if (chunk === undefined) return undefined;
      to: |2
              if (chunk === undefined) {
                const last = this.#rest.trim();
                this.#rest = "";
                return last === "" ? undefined : last;
              }

last-mistake-wins:
  killed-by: url.mistakes
  mistake:
    en: Keeps the last builder error instead of the first.
    zh: 保留的是构造请求时的最后一个错误，而不是第一个。
  changes:
    - file: request.ts
      from: this.#error ??= new Error(message);
      to: this.#error = new Error(message);

limiter-each:
  killed-by: dynamic.one-limiter
  mistake:
    en: Creates a rate limiter for each resource, so the total rate grows with the number of resources.
    zh: 每种资源各建一个限速器，总速率会随资源种类增加。
  changes:
    - file: dynamic.ts
      from: |2
            this.#limiter ??= client.rateLimiter;
      to: ""

list-joined:
  killed-by: url.options
  mistake:
    en: Joins a list option into one comma-separated parameter instead of repeating the parameter.
    zh: 把列表选项用逗号连成了一个参数，而不是每项一个。
  changes:
    - file: request.ts
      from: "for (const one of Array.isArray(value) ? value : [value]) {"
      to: 'for (const one of [Array.isArray(value) ? value.join(",") : value]) {'

maps-to-subresource:
  killed-by: discovery.mapping
  mistake:
    en: Takes the first resource with the right kind, even if it is a subresource.
    zh: 直接取第一个 kind 相符的资源，即使它是子资源。
  changes:
    - file: discovery.ts
      from: |2
            const found = resources.find(
              (resource) => resource.kind === kind.kind && !resource.name.includes("/"),
            );
      to: |2
            const found = resources.find((resource) => resource.kind === kind.kind);

mistake-thrown:
  killed-by: url.mistakes
  mistake:
    en: Throws from a builder method instead of saving the error for do().
    zh: 在 name() 等构造请求的方法里直接抛出异常，而没有把错误留给 do()。
  changes:
    - file: request.ts
      from: |2
            this.#error ??= new Error(message);
            return this;
      to: |2
            throw new Error(message);

names-unchecked:
  killed-by: url.mistakes
  mistake:
    en: Does not validate names, so a name such as "../nodes" reaches a different resource.
    zh: 没有校验名称，"../nodes" 这样的名称会访问到别的资源。
  changes:
    - file: request.ts
      from: const bad = ["/", "%"].find((character) => value.includes(character));
      to: "const bad: string | undefined = undefined;"

no-preflight:
  killed-by: url.preflight
  mistake:
    en: Sends a request for a single object even though its namespace is empty.
    zh: 命名空间为空，仍然发送了针对单个对象的请求。
  changes:
    - file: request.ts
      from: this.#check();
      to: if (this.#error) throw this.#error;
    - file: request.ts
      from: |2
          /** Throws if the request is invalid, before anything is sent. */
          #check(): void {
            if (this.#error) throw this.#error;
            if (this.#ns !== "") return;
            if (this.#verb === "POST") throw new Error("an empty namespace may not be set during creation");
            if (["GET", "PUT", "DELETE"].includes(this.#verb) && this.#resourceName !== "") {
              throw new Error("an empty namespace may not be set when a resource name is provided");
            }
          }

          #http(): HttpRequest {
      to: |2
          #http(): HttpRequest {

nodes-in-namespaces:
  killed-by: dynamic.any
  mistake:
    en: Uses the namespace "default" even for cluster-scoped resources.
    zh: 连集群范围的资源也加上了 default 命名空间。
  changes:
    - file: dynamic.ts
      from: super(client, resource, undefined);
      to: super(client, resource, "default");

one-try-too-few:
  killed-by: send.retry-limit
  mistake:
    en: Counts the first attempt as a retry, so it gives up one attempt early.
    zh: 把第一次尝试也算作重试，因此少试了一次。
  changes:
    - file: retry.ts
      from: if (wait === undefined || attempt >= maxRetries) {
      to: if (wait === undefined || attempt + 1 >= maxRetries) {

order-of-calls:
  killed-by: url.core
  mistake:
    en: Builds the path in the order of the method calls instead of a fixed order.
    zh: 按方法的调用顺序拼接路径，而不是按固定顺序。
  changes:
    - file: request.ts
      from: |2
          #prefix: string[];
      to: |2
          #prefix: string[];
          readonly #called: string[] = [];
    - file: request.ts
      from: |2
              this.#ns = namespace;
      to: |2
              this.#ns = namespace;
              if (namespace !== "") this.#called.push("namespaces", namespace);
    - file: request.ts
      from: |2
              this.#res = resource;
      to: |2
              this.#res = resource;
              this.#called.push(resource);
    - file: request.ts
      from: |2
              this.#resourceName = name;
      to: |2
              this.#resourceName = name;
              this.#called.push(name);
    - file: request.ts
      from: |2
            const namespace = this.#ns ? ["namespaces", this.#ns] : [];
            const segments = [
              ...this.#prefix,
              ...namespace,
              this.#res.toLowerCase(),
              this.#resourceName,
              ...this.#sub,
              ...this.#rest,
            ];
      to: |2
            const segments = [...this.#prefix, ...this.#called, ...this.#sub, ...this.#rest];

query-unescaped:
  killed-by: url.query
  mistake:
    en: Does not escape query values, so selectors with commas or spaces break.
    zh: 没有转义查询参数的值，带逗号或空格的选择器会出错。
  changes:
    - file: request.ts
      from: .map(([name, value]) => `${queryEscape(name)}=${queryEscape(value)}`)
      to: .map(([name, value]) => `${name}=${value}`)

redirect-is-object:
  killed-by: send.generic-error
  mistake:
    en: Treats only codes of 400 and above as errors, so a redirect is returned as a normal result.
    zh: 只把 400 及以上的状态码当成错误，重定向被当成了正常对象。
  changes:
    - file: result.ts
      from: if (response.status >= 200 && response.status <= 206) return object as T;
      to: if (response.status >= 200 && response.status < 400) return object as T;

resource-as-written:
  killed-by: url.lower-case
  mistake:
    en: Does not lowercase the resource, so the server cannot find it.
    zh: 没有把资源名转成小写，服务端找不到该资源。
  changes:
    - file: request.ts
      from: this.#res.toLowerCase(),
      to: this.#res,

retries-429-only:
  killed-by: send.retry-after
  mistake:
    en: Retries only after a 429, not after a 5xx with Retry-After.
    zh: 只在 429 之后重试，漏掉了带 Retry-After 的 5xx。
  changes:
    - file: retry.ts
      from: if (status !== 429 && status < 500) return undefined;
      to: if (status !== 429) return undefined;

retries-unlimited-by-bucket:
  killed-by: limiter.retries
  mistake:
    en: Does not wait for a token before a retry, so retries exceed the rate limit.
    zh: 重试之前没有等待令牌，请求速率会超出限制。
  changes:
    - file: retry.ts
      from: |2
            await client.rateLimiter?.wait();
      to: ""

retries-whatever-has-a-header:
  killed-by: send.no-header-no-retry
  mistake:
    en: Retries any response with Retry-After, even if it is not a 429 or a 5xx.
    zh: 只要带 Retry-After 就重试，即使不是 429 或 5xx。
  changes:
    - file: retry.ts
      from: if (status !== 429 && status < 500) return undefined;
      to: if (status < 400) return undefined;

retries-without-header:
  killed-by: send.no-header-no-retry
  mistake:
    en: Retries without a Retry-After header, which adds load to a struggling server.
    zh: 没有 Retry-After 也重试，加重了过载服务端的负担。
  changes:
    - file: retry.ts
      from: "return seconds !== undefined && /^[0-9]+$/.test(seconds) ? Number(seconds) : undefined;"
      to: return Number(seconds ?? 1);

retries-writes:
  killed-by: send.connection
  mistake:
    en: Retries a write after a connection failure, so it may be applied twice.
    zh: 连接失败后重试了写请求，它可能被执行两次。
  changes:
    - file: retry.ts
      from: if (request.method === "GET") wait = 1;
      to: wait = 1;

retry-after-in-ms:
  killed-by: send.retry-after
  mistake:
    en: Treats Retry-After as milliseconds instead of seconds.
    zh: 把 Retry-After 的单位当成了毫秒，而不是秒。
  changes:
    - file: retry.ts
      from: await clock.sleep(wait * 1000);
      to: await clock.sleep(wait);

retry-after-zero:
  killed-by: send.retry-after
  mistake:
    en: "Treats Retry-After: 0 as missing instead of retrying immediately."
    zh: "把 Retry-After: 0 当成没有这个头，而不是立即重试。"
  changes:
    - file: retry.ts
      from: if (wait === undefined || attempt >= maxRetries) {
      to: if (!wait || attempt >= maxRetries) {

sends-unset-options:
  killed-by: url.options
  mistake:
    en: Sends unset options, such as limit=undefined, as query parameters.
    zh: 把未设置的选项也写进了查询参数，例如 limit=undefined。
  changes:
    - file: request.ts
      from: |2
                if (one !== undefined && one !== "" && one !== false && one !== 0)
                  this.param(name, String(one));
      to: |2
                this.param(name, String(one));

sorted-by-value:
  killed-by: url.query
  mistake:
    en: Sorts parameters by value as well as name, which reorders repeated parameters.
    zh: 排序时连值也参与比较，同名参数的顺序被打乱。
  changes:
    - file: request.ts
      from: ".sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))"
      to: .sort()

status-over-spec:
  killed-by: typed.verbs
  mistake:
    en: Sends updateStatus to the main resource instead of the status subresource, so the change is ignored.
    zh: updateStatus 发给了主资源而不是 status 子资源，修改会被忽略。
  changes:
    - file: resource_client.ts
      from: |2
              .subResource("status")
      to: ""

status-unread:
  killed-by: send.status-error
  mistake:
    en: Builds the error from the HTTP status alone, ignoring the Status in the body.
    zh: 只根据状态码生成错误，忽略了响应体里的 Status。
  changes:
    - file: result.ts
      from: |
        import { newGenericServerResponse, StatusError } from "@reconcile/api";
        import type { HttpResponse, Status } from "@reconcile/api";
      to: |
        import { newGenericServerResponse } from "@reconcile/api";
        import type { HttpResponse } from "@reconcile/api";
    - file: result.ts
      from: |2
          if (isStatus(object) && object.status === "Failure") throw new StatusError(object);
      to: ""
    - file: result.ts
      from: |
        function isStatus(object: unknown): object is Status {
          return typeof object === "object" && object !== null && (object as Status).kind === "Status";
        }

        function retryAfter({ headers }: HttpResponse): number {
      to: |
        function retryAfter({ headers }: HttpResponse): number {

stop-keeps-rest:
  killed-by: watch.garbage
  mistake:
    en: Keeps returning buffered events after stop().
    zh: stop() 之后仍然返回缓冲区里的事件。
  changes:
    - file: stream_watcher.ts
      from: |2
            if (this.#ended) return;
            this.#ended = true;
      to: ""

stop-leaves-the-body:
  killed-by: watch.stop
  mistake:
    en: Does not close the body in stop(), so the server keeps sending events.
    zh: stop() 没有关闭响应体，服务端会继续发送事件。
  changes:
    - file: stream_watcher.ts
      from: |2
            this.#body.close();
      to: ""

success-is-error:
  killed-by: send.object
  mistake:
    en: Treats every Status as an error, including the Success returned by a delete.
    zh: 把所有 Status 都当成错误，包括删除成功时返回的 Success。
  changes:
    - file: result.ts
      from: if (isStatus(object) && object.status === "Failure") throw new StatusError(object);
      to: if (isStatus(object)) throw new StatusError(object);

suffix-before-subresource:
  killed-by: url.subresource
  mistake:
    en: Puts the suffix before the subresource in the path.
    zh: 路径里把后缀放在了子资源前面。
  changes:
    - file: request.ts
      from: |2
              ...this.#sub,
      to: ""
    - file: request.ts
      from: |2
              ...this.#rest,
      to: |2
              ...this.#rest,
              ...this.#sub,

swallows-errors:
  killed-by: discovery.groups
  mistake:
    en: Treats every discovery error as an empty list, so a failing server appears to serve nothing.
    zh: 把发现 API 的所有错误都当成空列表，出故障的服务端看起来像是没有任何资源。
  changes:
    - file: discovery.ts
      from: |
        import { isForbidden, isNotFound } from "@reconcile/api";
      to: ""
    - file: discovery.ts
      from: |2
            } catch (error) {
              if (isNotFound(error) || isForbidden(error)) return undefined;
              throw error;
      to: |2
            } catch {
              return undefined;

throws-on-garbage:
  killed-by: watch.garbage
  mistake:
    en: Throws on an invalid line instead of returning an ERROR event.
    zh: 遇到无效的行时抛出异常，而不是返回 ERROR 事件。
  changes:
    - file: stream_watcher.ts
      from: |
        import { newGenericServerResponse } from "@reconcile/api";
      to: ""
    - file: stream_watcher.ts
      from: |2
              return {
                type: "ERROR",
                object: newGenericServerResponse({
                  code: 500,
                  verb: "get",
                  serverMessage: reason,
                  isUnexpectedResponse: true,
                }).status,
              };
      to: |2
              throw new Error(reason);

try-accept-takes-fraction:
  killed-by: limiter.try-accept
  mistake:
    en: Lets tryAccept succeed with only a fraction of a token.
    zh: 不足一个令牌时，tryAccept 也会成功。
  changes:
    - file: rate_limiter.ts
      from: if (this.#tokens < 1) return false;
      to: if (this.#tokens <= 0) return false;

update-without-name:
  killed-by: typed.no-name
  mistake:
    en: Omits an empty name instead of rejecting it, so the PUT or DELETE goes to the whole collection.
    zh: 名称为空时直接省略而不报错，PUT 或 DELETE 会发给整个集合。
  changes:
    - file: resource_client.ts
      from: |2
            await this.#on(this.#client.delete()).name(name).body(options).do();
      to: |2
            const request = this.#on(this.#client.delete());
            await (name === "" ? request : request.name(name)).body(options).do();

verb-forgotten:
  killed-by: send.generic-error
  mistake:
    en: Leaves the verb out of the error, so a create with a duplicate name is reported as Conflict instead of AlreadyExists.
    zh: 生成错误时没有传入动词，create 遇到重名会被报告为 Conflict 而不是 AlreadyExists。
  changes:
    - file: result.ts
      from: |2
            verb,
      to: |2
            verb: "",

watch-goes-on-after-bad-line:
  killed-by: watch.garbage
  mistake:
    en: Closes the body after an invalid line but keeps returning lines that are already buffered.
    zh: 遇到无效的行后关闭了响应体，却继续返回已缓冲的行。
  changes:
    - file: stream_watcher.ts
      from: this.stop();
      to: this.#body.close();

whatever-came:
  killed-by: send.generic-error
  mistake:
    en: Puts the response body in the error message even if it is not text.
    zh: 即使响应体不是文本，也把它写进了错误消息。
  changes:
    - file: result.ts
      from: |2
          const contentType = response.headers["content-type"] ?? "";
          const message =
            contentType === "" || contentType.startsWith("text/")
              ? text.slice(0, maxUnstructuredText).trim()
              : "unknown";
      to: |2
          const message = text.slice(0, maxUnstructuredText).trim();
