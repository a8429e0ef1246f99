/** The events that concern one pod, for a run in which an informer got that pod wrong. */
import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";
import type { Pod } from "@reconcile/api";
import type { AnyFrame } from "../http/frames";
import type { InformerState } from "./observe";
import { nameOf, show } from "./pods";

/** A line, and whether it is only about the connection. */
type Line = StoryEvent & { readonly isOfConnection?: boolean };

/** How many lines may come before the one that says what is wrong. */
const room = 6;

/** Tells what the server did to a pod, and what reached the informer. */
export function tellPod(events: readonly TraceEvent[], name: string): StoryEvent[] {
  const lines: Line[] = [];
  let onServer: string | undefined;
  let inStore: string | undefined;
  /** The last change of the store, which is told however long ago it was. */
  let lastInStore: Line | undefined;

  for (const event of events) {
    if (event.kind === "state" && event.process === "apiserver") {
      const { pods } = event.detail as { readonly pods: readonly string[] };
      const pod = pods.find((each) => each.startsWith(`${name}@`));
      if (pod !== onServer) lines.push({ ...event, text: tellWrite(name, onServer, pod) });
      onServer = pod;
    } else if (event.kind === "state") {
      const { store } = event.detail as InformerState;
      const version = store?.find(({ key }) => key === `default/${name}`)?.version;
      if (!store || version === inStore) continue;
      inStore = version;
      lastInStore = { ...event, text: tellStore(name, version) };
      lines.push(lastInStore);
    } else if (event.kind === "send" && event.process === "informer") {
      const text = tellWatch(frameOf(event));
      if (text) lines.push({ ...event, text, isOfConnection: true });
    } else if (event.kind === "deliver" && event.process === "informer") {
      const text = tellArrival(frameOf(event), name);
      if (text) lines.push({ ...event, text });
    }
  }

  // Of several attempts to watch, only the last says where the informer resumed.
  const isRetried = (line: Line, i: number): boolean =>
    Boolean(line.isOfConnection && (lines[i + 1]?.isOfConnection ?? true));
  const told = lines.filter((line, i) => !isRetried(line, i));
  const recent = told.slice(-room);
  return !lastInStore || recent.includes(lastInStore) ? recent : [lastInStore, ...recent.slice(1)];
}

function tellWrite(name: string, before: string | undefined, pod: string | undefined): Text {
  if (!pod) return { en: `Pod ${name} is deleted on the server`, zh: `服务端删除了 Pod ${name}` };
  if (!before) return { en: `${pod} is created on the server`, zh: `服务端创建了 ${pod}` };
  return {
    en: `${before} is updated to ${pod} on the server`,
    zh: `服务端把 ${before} 更新为 ${pod}`,
  };
}

function tellStore(name: string, version: string | undefined): Text {
  if (version === undefined)
    return { en: `The store drops pod ${name}`, zh: `本地缓存去掉了 Pod ${name}` };
  return { en: `The store now has ${name}@${version}`, zh: `本地缓存里现在是 ${name}@${version}` };
}

function tellWatch({ request }: AnyFrame): Text | undefined {
  if (!request?.url.includes("watch=true")) return undefined;
  const version = /resourceVersion=(\d+)/.exec(request.url)?.[1] ?? "";
  return {
    en: `The informer asks to watch from version "${version}"`,
    zh: `Informer 请求从版本 "${version}" 开始 watch`,
  };
}

function tellArrival({ status, body, text }: AnyFrame, name: string): Text | undefined {
  if (status === 200 && body) {
    const { items } = JSON.parse(body) as { readonly items: readonly Pod[] };
    const pod = items.find((each) => nameOf(each) === name);
    return pod
      ? {
          en: `The informer gets a list with ${show(pod)}`,
          zh: `Informer 收到的列表里有 ${show(pod)}`,
        }
      : {
          en: `The informer gets a list without pod ${name}`,
          zh: `Informer 收到的列表里没有 Pod ${name}`,
        };
  }
  if (!text?.startsWith("{")) return undefined;

  const { type, object } = JSON.parse(text) as { readonly type: string; readonly object: Pod };
  if (nameOf(object) !== name) return undefined;
  return {
    en: `The informer gets the event ${type} ${show(object)}`,
    zh: `Informer 收到事件 ${type} ${show(object)}`,
  };
}

function frameOf({ detail }: TraceEvent): AnyFrame {
  return (detail as unknown as { readonly message: AnyFrame }).message;
}
