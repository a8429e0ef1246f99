/** Observes the requests with which an operator changes something, and puts them into words. */
import type { KubernetesObject } from "@reconcile/api";
import { messageOf } from "@/lib/contract/message-of";
import type { Text } from "@/lib/contract/text";
import { code, countOf } from "@/cluster/session/demonstration/probe";
import { say } from "@/cluster/tools/why/words";
import type { Api, EtcdCluster } from "@/labs/operator/solution/cluster";

type Client = Exclude<keyof Api, "now">;

export interface Write {
  readonly client: Client;
  readonly method: string;
  /** The name of the object, the member or the backup's file. */
  readonly name: string;
  /** The object that is sent, if there is one. */
  readonly object: KubernetesObject | undefined;
}

export interface WriteObserver {
  /** Returns the name of the member with an id. */
  nameMember(id: string): string | undefined;
  /** This is called as the request is sent. The caller gets the response once the returned function has finished. */
  onWrite(write: Write): (error?: unknown) => Promise<void> | void;
}

const clients: readonly Client[] = ["clusters", "services", "claims", "pods", "etcd"];
const reads: readonly unknown[] = ["get", "list", "watch", "memberList"];

/** By observed API, the one that it forwards to. */
const originals = new WeakMap<Api, Api>();

/** Returns an API whose writes go to this observer, and no longer to one that observed it before. */
export function observeWrites(given: Api, observer: WriteObserver): Api {
  const api = originals.get(given) ?? given;
  const observedClients = clients.map((name) => [name, observeClient(api[name], name, observer)]);
  const observed: Api = { ...api, ...Object.fromEntries(observedClients) };
  originals.set(observed, api);
  return observed;
}

function observeClient(target: object, client: Client, observer: WriteObserver): object {
  return new Proxy(target, {
    get(_, method): unknown {
      const value: unknown = Reflect.get(target, method);
      if (typeof value !== "function" || reads.includes(method)) return value;
      return async (...args: [KubernetesObject | string, ...unknown[]]): Promise<unknown> => {
        const [first] = args;
        const object = typeof first === "string" ? undefined : first;
        const name =
          typeof first === "string"
            ? (observer.nameMember(first) ?? first)
            : (first.metadata?.name ?? "");
        const finish = observer.onWrite({ client, method: String(method), name, object });
        let result: unknown;
        try {
          result = await Reflect.apply(value, target, args);
        } catch (error) {
          await finish(error);
          throw error;
        }
        await finish();
        return result;
      };
    },
  });
}

/** Whether a write changes a member: etcd's list, a pod or a claim. */
export const changesMember = ({ client, method }: Write): boolean =>
  client === "pods" || client === "claims" || method.startsWith("member");

const kinds: Readonly<Record<string, Text>> = {
  clusters: say("EtcdCluster", "EtcdCluster"),
  services: say("Service", "Service"),
  claims: say("claim", "PVC"),
  pods: say("pod", "Pod"),
};

/** The request as a call in the student's code. */
export const nameCall = ({ client, method, name }: Write): string =>
  code(`${client}.${method}(${name})`);

export function describeFailure(write: Write, error: unknown): Text {
  const call = nameCall(write);
  const message = messageOf(error);
  return say(`${call} failed: ${message}`, `${call} 失败：${message}`);
}

export function describeWrite(write: Write): Text {
  const { client, method, object } = write;
  const name = code(write.name);
  const kind = kinds[client];
  if (kind && method === "create")
    return say(`Created the ${kind.en} ${name}.`, `创建了 ${kind.zh} ${name}。`);
  if (kind && method === "delete")
    return say(`Deleted the ${kind.en} ${name}.`, `删除了 ${kind.zh} ${name}。`);
  if (client === "clusters" && method === "updateStatus")
    return describeStatus(object as EtcdCluster);
  if (client === "clusters" && method === "update")
    return describeFinalizers(object as EtcdCluster);
  switch (method) {
    case "memberAddAsLearner":
      return say(
        `Registered ${name} with etcd as a learner.`,
        `在 etcd 里把 ${name} 登记为 Learner。`,
      );
    case "memberPromote":
      return say(`Promoted ${name} to a voting member.`, `把 ${name} 提升为投票成员。`);
    case "memberRemove":
      return say(`Removed ${name} from etcd.`, `把 ${name} 移出了 etcd。`);
    case "snapshotSave":
      return say(`Saved a snapshot as ${name}.`, `把快照保存为 ${name}。`);
    default:
      return say(`Called ${nameCall(write)}.`, `调用了 ${nameCall(write)}。`);
  }
}

function describeStatus({ status }: EtcdCluster): Text {
  const count = status?.memberCount ?? 0;
  const available = status?.conditions?.find(({ type }) => type === "Available");
  const condition = code(`Available=${available?.status ?? "Unknown"}`);
  return say(
    `Reported ${condition} and ${countOf(count, "member")}.`,
    `上报了状态：${condition}，${count} 个成员。`,
  );
}

function describeFinalizers({ metadata }: EtcdCluster): Text {
  const finalizers = metadata?.finalizers ?? [];
  if (finalizers.length === 0)
    return say("Left the EtcdCluster without a finalizer.", "去掉了 EtcdCluster 的 finalizer。");
  const list = finalizers.map(code).join(", ");
  return say(`Set the finalizer ${list}.`, `设置了 finalizer ${list}。`);
}
