/** The events that concern one pod, for a run in which an informer got that pod wrong. */
import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";
import type { Pod } from "@reconcile/api";
import type { AnyFrame, Frame } from "../http/frames";
import type { InformerState } from "./observe";
import { nameOf, show } from "./pods";

/** A call of a handler, such as `add web@101`. */
export interface HandlerCall {
  readonly what: string;
  readonly time: number;
}

/** A line, and the step that it is about. */
type Line = StoryEvent & {
  readonly text: Text;
  readonly step: "write" | "watch" | "error" | "arrival" | "store" | "call";
};

interface ErrorEvent {
  readonly type: string;
  readonly object: { readonly code: number };
}

/** How many lines may come before the one that says what is wrong. */
const room = 6;

/**
 * Tells what the server did to a pod, and what reached the informer and one of its handlers.
 * @param wrongCall the call that ends the story. Events that arrived after its own can't be its cause.
 */
export function tellPod(
  events: readonly TraceEvent[],
  name: string,
  calls: readonly HandlerCall[],
  wrongCall?: string,
): StoryEvent[] {
  const traced = listLines(events, name);
  const pod = wrongCall?.match(/\S+@\d+/g)?.at(-1);
  const end = traced.findLastIndex(
    ({ step, text }) => step === "arrival" && text.en.endsWith(` ${pod}`),
  );
  const causes = end < 0 ? traced : traced.slice(0, end + 1);

  const lines = [...causes, ...calls.map(tellCall)].sort((a, b) => a.time - b.time);
  const lastOf = (step: Line["step"], count = 1, among = lines): Line[] =>
    among.filter((line) => line.step === step).slice(-count);

  // A watch that keeps failing explains why nothing arrives. Otherwise, the watch that matters is
  // the one that brought the last event.
  const arrival = lines.findLastIndex(({ step }) => step === "arrival");
  const failures = lastOf("error", 2, lines.slice(arrival + 1));
  const lastFailure = failures.length > 1 ? lines.indexOf(failures[1]!) : undefined;
  const watch = lastOf("watch", 1, lines.slice(0, lastFailure ?? arrival + 1));
  const connection = lastFailure === undefined ? watch : [...failures, ...watch];

  // These are told however long ago they were.
  const needed = [...lastOf("store"), ...lastOf("call", 2), ...connection];
  const recent = lines.filter(({ step }) => step !== "watch" && step !== "error").reverse();
  const told = new Set([...new Set([...needed, ...recent])].slice(0, room));
  return lines.filter((line) => told.has(line));
}

function listLines(events: readonly TraceEvent[], name: string): Line[] {
  const lines: Line[] = [];
  const streams = new Streams();
  let onServer: string | undefined;
  let inStore: string | undefined;

  for (const event of events) {
    const add = (step: Line["step"], text: Text | undefined): void => {
      if (text) lines.push({ ...event, step, text });
    };

    if (event.kind === "state" && event.process === "apiserver") {
      const { pods } = event.detail as { readonly pods: readonly string[] };
      const pod = pods.find((each) => each.startsWith(`${name}@`));
      if (pod !== onServer) add("write", tellWrite(name, onServer, pod));
      onServer = pod;
    } else if (event.kind === "state") {
      const { store } = event.detail as InformerState;
      const version = store?.find(({ key }) => key === `default/${name}`)?.version;
      if (!store || version === inStore) continue;
      inStore = version;
      add("store", tellStore(name, version));
    } else if (event.kind === "send" && event.process === "informer") {
      streams.noteSent(frameOf(event));
      add("watch", tellWatch(frameOf(event)));
    } else if (event.kind === "deliver" && event.process === "informer") {
      for (const frame of streams.receive(frameOf(event))) {
        add("error", tellError(frame));
        add("arrival", tellArrival(frame, name));
      }
    }
  }
  return lines;
}

/** The HTTP client passes on a stream's chunks in order, so none after a lost one reaches the informer. */
class Streams {
  readonly #next = new Map<number, number>();
  readonly #held = new Map<string, Frame>();
  readonly #canceled = new Set<number>();

  noteSent({ http, id }: Frame): void {
    if (http === "cancel") this.#canceled.add(id);
  }

  /** Returns the frames that the informer can read now that this one has arrived. */
  receive(frame: Frame): Frame[] {
    const { id } = frame;
    if (this.#canceled.has(id)) return [];
    if (frame.http !== "chunk") return [frame];

    this.#held.set(`${id}/${frame.seq}`, frame);
    const readable: Frame[] = [];
    let next = this.#next.get(id) ?? 0;
    for (; this.#held.has(`${id}/${next}`); next++) readable.push(this.#held.get(`${id}/${next}`)!);
    this.#next.set(id, next);
    return readable;
  }
}

function tellCall({ what, time }: HandlerCall): Line {
  const text = { en: `The handler gets the call "${what}"`, zh: `处理函数收到通知“${what}”` };
  return { step: "call", time, process: "informer", text };
}

function tellError({ status = 200, text }: AnyFrame): Text | undefined {
  const event = text?.startsWith("{") ? (JSON.parse(text) as ErrorEvent) : undefined;
  const code = event?.type === "ERROR" ? event.object.code : status;
  if (code < 400) return undefined;
  return {
    en: `The informer's request fails with status ${code}`,
    zh: `Informer 的请求失败，状态码是 ${code}`,
  };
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

function frameOf({ detail }: TraceEvent): Frame {
  return (detail as unknown as { readonly message: Frame }).message;
}
