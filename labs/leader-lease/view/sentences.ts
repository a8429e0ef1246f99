import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";

const en = {
  requests: {
    GET: "a read of the lease",
    POST: "a new lease",
    PUT: "an update of the lease",
  } as Readonly<Record<string, string>>,
  status: (code: number) => `status ${code}`,
  starts: (name: string) => `${name} starts to lead`,
  stops: (name: string) => `${name} stops leading`,
  held: (holder: string) => `The lease now belongs to ${holder}`,
  released: "The lease becomes free",
};

const zh: typeof en = {
  requests: { GET: "读取 Lease 的请求", POST: "创建 Lease 的请求", PUT: "更新 Lease 的请求" },
  status: (code) => `状态码 ${code}`,
  starts: (name) => `${name} 开始做 Leader 的工作`,
  stops: (name) => `${name} 停止做 Leader 的工作`,
  held: (holder) => `Lease 现在属于 ${holder}`,
  released: "Lease 现在空闲",
};

const words = { en, zh };

/** A request about the lease, or a response, as part of a sentence. */
export function messagePhrase(frame: Json, locale: Locale): string | undefined {
  const { request, status } = fieldsOf(frame);
  if (typeof status === "number") return words[locale].status(status);

  const { method, url } = fieldsOf(request);
  return String(url).includes("/leases") ? words[locale].requests[String(method)] : undefined;
}

/** A candidate that starts or stops leading, or a new holder of the lease. */
export function tellState(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const say = words[locale];
  const { acting, shows } = fieldsOf(state);
  const earlier = fieldsOf(before);
  if (typeof acting === "boolean" && acting !== (earlier.acting ?? false))
    return acting ? say.starts(process) : say.stops(process);

  const holder = fieldsOf(shows).holderIdentity;
  if (typeof holder !== "string" || holder === fieldsOf(earlier.shows).holderIdentity)
    return undefined;
  return holder === "" ? say.released : say.held(holder);
}
