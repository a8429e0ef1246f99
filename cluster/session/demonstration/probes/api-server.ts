import type { KubernetesObject } from "@reconcile/api";
import type * as RequestInfo from "@/labs/handler-chain/solution/request_info";
import type * as Authorization from "@/labs/handler-chain/solution/authorization";
import type * as Resolver from "@/labs/rbac/solution/resolver";
import type * as QueueSet from "@/labs/fair-queuing/solution/queue_set";
import type * as Pruning from "@/labs/crd/solution/pruning";
import type * as WatchCache from "@/labs/watch-cache/solution/watch_cache";
import type * as Owners from "@/labs/server-side-apply/solution/owners";
import type * as Apply from "@/labs/server-side-apply/solution/apply";
import { at } from "@/cluster/basics/printers/columns";
import {
  configMaps,
  deployments,
  leases,
  listConfigMaps,
  listNodes,
  listStored,
  pods,
} from "../objects";
import { code, codeList, codeName, codeNames, isInDefault, type Probes } from "../probe";
import { watchCalls, watchInstances, watchItems, watchResults } from "../watch";

const roleBindings = listStored(
  "RoleBinding",
  "rbac.authorization.k8s.io/rolebindings/default",
  at("Role", ".roleRef.name"),
  at("Subject", ".subjects[*].name"),
);

/** The API server identifies a manager by its name, followed by its operation and version. */
const shortenManager = (id: string): string => /[\w.-]+/.exec(id)?.[0] ?? id;

/** Turns a path such as "\0f:data\0f:color" into ".data.color". */
const formatField = (path: string): string => path.replaceAll("\0f:", ".");

const findOwners = (owners: ReadonlyMap<string, ReadonlySet<string>>, field: string): string[] =>
  [...owners].flatMap(([id, fields]) =>
    [...fields].map(formatField).includes(field) ? [shortenManager(id)] : [],
  );

export const apiServer: Probes = {
  "handler-chain/request_info.ts": {
    objects: [pods, roleBindings],
    attach(file: typeof RequestInfo, { report }) {
      watchResults(file, "requestInfoOf", ({ verb, resource, subresource }, [{ method, url }]) => {
        const [, path] = /\/namespaces\/default(\/pods[^?]*)/.exec(url) ?? [];
        if (!path) return;
        const request = code(`${method} …${path}`);
        const target = code(subresource ? `${resource}/${subresource}` : resource);
        report({
          call: "requestInfoOf",
          en: `Read ${request} as ${code(verb)} on ${target}.`,
          zh: `把 ${request} 解析为对 ${target} 的 ${code(verb)}。`,
        });
      });
    },
  },
  "handler-chain/authorization.ts": {
    objects: [listNodes()],
    attach(file: typeof Authorization, { report }) {
      const { withAuthorization } = file;
      const watched: typeof withAuthorization = (authorizer) => (next) => {
        const filter = { handle: withAuthorization(authorizer)(next) };
        watchResults(filter, "handle", ({ status }, [, { user, info }]) => {
          if (!info?.isResourceRequest || user?.username?.startsWith("system:")) return;
          const isYes = status !== 403;
          const action = code(`${info.verb} ${info.resource} ${info.name}`.trim());
          report({
            call: "withAuthorization",
            isYes,
            en: `${isYes ? "Allowed" : "Refused"} ${action} for ${code(user?.username)}. The response was ${status}.`,
            zh: `${isYes ? "放行" : "拒绝"}了 ${code(user?.username)} 的 ${action}，响应是 ${status}。`,
          });
        });
        return filter.handle;
      };
      Reflect.set(file, "withAuthorization", watched);
    },
  },
  "rbac/resolver.ts": {
    objects: [roleBindings],
    attach(file: typeof Resolver, { report }) {
      watchInstances(file, "RuleResolver", (resolver) =>
        watchResults(resolver, "rulesFor", (granted, [{ username = "" }, namespace]) => {
          if (!namespace || username.startsWith("system:")) return;
          watchItems(granted, (items) => {
            const own = items.filter(({ reason }) => !reason.includes("system:"));
            const rules = codeList(
              own.map(({ rule }) => `${rule.verbs.join()} ${rule.resources?.join() ?? ""}`),
            );
            const isYes = own.length > 0;
            report({
              call: "rulesFor",
              isYes,
              en: `In ${code(namespace)}, ${code(username)} ${isYes ? `may ${rules}` : "has no rules beyond the built-in ones"}.`,
              zh: `在 ${code(namespace)} 里，${code(username)} ${isYes ? `可以 ${rules}` : "除内置规则外没有任何权限"}。`,
            });
          });
        }),
      );
    },
  },
  "fair-queuing/queue_set.ts": {
    // A flood that shut out the heartbeats would change these.
    objects: [listNodes(), leases],
    attach(file: typeof QueueSet, { report, now }) {
      watchInstances(file, "QueueSet", (queues) =>
        watchCalls(queues, "handle", (args) => {
          const [, account] = /serviceaccount:(?!kube-system)(.*)/.exec(args[0].flow) ?? [];
          if (!account) return undefined;
          const arrival = now();
          watchCalls(args, 1, () => {
            const hasWaited = now() > arrival;
            report({
              call: "handle",
              isYes: true,
              subject: `${account} ${hasWaited}`,
              en: `Ran a request from ${code(account)} ${hasWaited ? "after a wait in its queue" : "at once"}.`,
              zh: `${code(account)} 的请求${hasWaited ? "排队之后" : "立即"}得到执行。`,
            });
          });
          return (outcome) => {
            if (outcome === "executed") return;
            report({
              call: "handle",
              isYes: false,
              subject: `${account} ${outcome}`,
              en: `Rejected a request from ${code(account)}: ${code(outcome)}.`,
              zh: `拒绝了 ${code(account)} 的请求：${code(outcome)}。`,
            });
          };
        }),
      );
    },
  },
  "crd/pruning.ts": {
    objects: [listStored("Backup", "example.com/backups/default", at("Spec", ".spec"))],
    attach(file: typeof Pruning, { report }) {
      watchResults(file, "prune", (pruned, [value, , isResourceRoot]) => {
        if (!isResourceRoot) return;
        const name = codeName(value as KubernetesObject);
        report({
          call: "prune",
          subject: `${name} ${pruned.join()}`,
          isYes: pruned.length === 0,
          en:
            pruned.length > 0
              ? `Pruned ${codeList(pruned)} from ${name}.`
              : `Kept every field of ${name}.`,
          zh:
            pruned.length > 0
              ? `从 ${name} 中裁掉了 ${codeList(pruned)}。`
              : `保留了 ${name} 的全部字段。`,
        });
      });
    },
  },
  "watch-cache/watch_cache.ts": {
    objects: [configMaps],
    attach(file: typeof WatchCache, { report }) {
      watchInstances(file, "WatchCache", (cache) => {
        watchResults(cache, "processEvent", ({ type, object, resourceVersion }) => {
          if (!isInDefault(object)) return;
          report({
            call: "processEvent",
            en: `Recorded ${codeName(object)} as ${code(type)} at version ${resourceVersion}.`,
            zh: `记下了 ${codeName(object)} 的 ${code(type)} 事件，版本为 ${resourceVersion}。`,
          });
        });
        watchResults(cache, "list", (objects, [prefix]) => {
          if (!prefix.includes("default")) return;
          report({
            call: "list",
            en: `Answered a list from memory: ${codeNames(objects)}.`,
            zh: `直接从内存返回了列表：${codeNames(objects)}。`,
          });
        });
      });
    },
  },
  "server-side-apply/owners.ts": {
    objects: [listConfigMaps(at("Managers", ".metadata.managedFields[*].manager"))],
    attach(file: typeof Owners, { report }) {
      watchResults(file, "recordUpdate", (owners, [, manager]) => {
        if (!manager.includes("kubectl")) return;
        for (const [id, fields] of owners) {
          report({
            call: "recordUpdate",
            en: `${code(shortenManager(id))} now owns ${codeList([...fields].map(formatField))}.`,
            zh: `${code(shortenManager(id))} 现在拥有 ${codeList([...fields].map(formatField))}。`,
          });
        }
      });
    },
  },
  "server-side-apply/apply.ts": {
    objects: [deployments, pods],
    attach(file: typeof Apply, { report }) {
      watchResults(file, "apply", ({ object, owners }, [, , { manager, config }]) => {
        if (config.kind !== "Deployment") return;
        const field = ".spec.replicas";
        const replicas = at("Replicas", field);
        const applied = code(replicas.cell(config, 0));
        const result = code(replicas.cell(object, 0));
        const managers = codeList(findOwners(owners, field));
        report({
          call: "apply",
          en: `${code(shortenManager(manager))} applied ${applied} for ${code(field)}. The result is ${result}, owned by ${managers}.`,
          zh: `${code(shortenManager(manager))} 提交的 ${code(field)} 是 ${applied}。合并结果为 ${result}，归 ${managers} 所有。`,
        });
      });
    },
  },
};
