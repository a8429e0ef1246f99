import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";

const en = {
  request: (verb: string, version: string) => `a ${verb} request with version "${version}"`,
  status: (code: number) => `status ${code}`,
  event: (what: string) => `the watch event ${what}`,
  holds: (process: string, pods: readonly string[]) =>
    `${process === "apiserver" ? "The server" : "The store"} now has ${pods.join(", ") || "no pods"}`,
};

const zh: typeof en = {
  request: (verb, version) => `版本为 "${version}" 的 ${verb} 请求`,
  status: (code) => `状态码 ${code}`,
  event: (what) => `watch 事件 ${what}`,
  holds: (process, pods) =>
    `${process === "apiserver" ? "服务端" : "本地缓存"}现在${pods.length > 0 ? `有 ${pods.join("、")}` : "没有 Pod"}`,
};

const words = { en, zh };

/** Chinese translations of the notes that the tests write to the trace. */
export const chineseNotes: Readonly<Record<string, string>> = {
  "an ERROR event: 429": "watch 收到 ERROR 事件 429",
  "close the watch after an event": "发出一个事件后关闭 watch",
  "create api, update web, delete db": "创建 api，更新 web，删除 db",
  "create web": "创建 web",
  "five updates of web": "把 web 更新五次",
  "much later the watch fails with 410 once more": "很久之后，watch 再次返回 410",
  "other things are written; a bookmark; the watch is closed":
    "写入其他对象，发出 bookmark，然后关闭 watch",
  "stop, then update web": "调用 stop，然后更新 web",
  "stop; then web is updated": "调用 stop，然后更新 web",
  "the next server has seen nothing since 101": "接手的服务端只同步到版本 101",
  "the server closes each watch at once": "服务端立即关闭每一个 watch",
  "the watch breaks; web is deleted, db updated, and the history compacted":
    "watch 中断；删除 web，更新 db，并压缩历史记录",
  "the watch ends; the next two are refused": "watch 结束，接下来的两次 watch 都被拒绝",
  "the watch fails with 410 Expired; web was updated, db deleted":
    "watch 返回 410 Expired；web 已更新，db 已删除",
  "the watch fails with 410, and the list too": "watch 返回 410，随后的 list 也一样",
  "update db; delete web and create it again; then a new list":
    "更新 db，删除并重建 web，然后触发重新 list",
  "update web; the server closes the watch; update web again":
    "更新 web，服务端关闭 watch，再次更新 web",
};

/**
 * An HTTP frame between an informer and its server, as part of a sentence.
 * @param arrowWord the frame's word on an arrow
 */
export function framePhrase(message: Json, arrowWord: string, locale: Locale): string | undefined {
  const { http, request, status } = fieldsOf(message);
  const say = words[locale];
  if (http === "response") return say.status(Number(status));
  if (http === "chunk") return say.event(arrowWord);
  if (http !== "request") return undefined;

  const url = String(fieldsOf(request).url);
  const version = /resourceVersion=(\d+)/.exec(url)?.[1] ?? "";
  return say.request(url.includes("watch=true") ? "watch" : "list", version);
}

/** A change of the pods on the server, or in the informer's store. */
export function tellPods(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const pods = podsOf(state);
  const earlier = podsOf(before);
  if (!pods || !earlier || pods.join() === earlier.join()) return undefined;
  return words[locale].holds(process, pods);
}

function podsOf(state: Json | undefined): string[] | undefined {
  const { pods, store } = fieldsOf(state);
  if (Array.isArray(pods)) return pods.map(String);
  if (!Array.isArray(store)) return undefined;
  return objectsOf(store)
    .map(({ key, version }) => `${String(key).replace("default/", "")}@${String(version)}`)
    .sort();
}
