import type { Item, Place, PlaceState } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import type { FilterName, Journey } from "./server";

export const filterLabels: Readonly<Record<FilterName, Text>> = {
  timeout: { en: "timeout", zh: "超时" },
  authn: { en: "authentication", zh: "认证" },
  audit: { en: "audit", zh: "审计" },
  limit: { en: "limit", zh: "限流" },
  authz: { en: "authorization", zh: "授权" },
};

export const client: Place = { kind: "process", label: { en: "Client", zh: "客户端" } };
export const handler: Place = { kind: "process", label: { en: "Handler", zh: "处理器" } };

/** A chain with three positions, whose filters the reader chooses. */
export const positions: Readonly<Record<string, Place>> = {
  client,
  f1: { kind: "process", label: { en: "Filter 1", zh: "过滤器 1" } },
  f2: { kind: "process", label: { en: "Filter 2", zh: "过滤器 2" } },
  f3: { kind: "process", label: { en: "Filter 3", zh: "过滤器 3" } },
  handler,
};

export const positionLinks: readonly string[] = [
  "client > f1",
  "f1 > f2",
  "f2 > f3",
  "f3 > handler",
];

/** The innermost place that a request has reached. */
export const furthest = ({ reached }: Journey): string =>
  reached.at(-1) === "handler" ? "handler" : `f${reached.length}`;

/** Draws the chain with these items in its places. The filter that the reader moves is highlighted. */
export function drawChain(
  order: readonly FilterName[],
  moved: FilterName,
  items: Readonly<Record<string, readonly Item[]>> = {},
): Record<string, PlaceState> {
  const places: Record<string, PlaceState> = {
    client: items.client ?? [],
    handler: items.handler ?? [],
  };
  for (const [index, name] of order.entries()) {
    places[`f${index + 1}`] = {
      items: items[`f${index + 1}`] ?? [],
      note: filterLabels[name],
      tone: name === moved ? "new" : undefined,
    };
  }
  return places;
}

/** A request's response, which flies back from the place that gave it. */
export const responseOf = (journey: Journey, id: string): Item => ({
  id,
  label: String(journey.status),
  tone: (journey.status ?? 0) < 400 ? "ok" : "fail",
  from: furthest(journey),
});
