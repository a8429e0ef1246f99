/** Shows a message or a state of a trace on one line. */
import type { Json } from "@/lib/sim";
import { field } from "@/lib/ui/trace-viewer/model/fields";
import { formatBriefly } from "@/lib/ui/trace-viewer/words/format";

/** Fields that no question depends on, and that would push the others out of a short text. */
const noise = new Set(["headers", "uid", "creationTimestamp"]);
const httpFraming = new Set(["http", "id", "seq"]);

/** In characters: the length to aim for, and the least that a shortened part gets. */
const maxLength = { whole: 600, part: 40 };

/** The JSON in an HTTP body is shown as data. */
export function detailText(detail: Json | undefined): string {
  if (detail === undefined) return "";
  const value = withoutNoise(detail, 0);
  // An object with very many fields is too long even after each has been shortened.
  return formatBriefly(
    typeof value === "string" ? value : shortenToFit(value, maxLength.whole),
    2 * maxLength.whole,
  );
}

/** gRPC reports a failure in a header, while the HTTP status is 200. The header is shown instead. */
function grpcStatus(frame: Json): [string, Json][] {
  const status = field(field(frame, "headers") ?? null, "grpc-status");
  return status === undefined ? [] : [["grpc-status", status]];
}

function withoutNoise(value: Json, depth: number): Json {
  if (depth > 8 || value === null) return value;
  if (typeof value === "string" && value.startsWith("{")) {
    try {
      return withoutNoise(JSON.parse(value) as Json, depth + 1);
    } catch {
      // A chunk of a stream may end in the middle of an object.
      return value;
    }
  }
  if (typeof value !== "object") return value;
  if (Array.isArray(value)) return value.map((item: Json) => withoutNoise(item, depth + 1));
  const isHttp = "http" in value;
  const grpc = grpcStatus(value);
  const isShown = (key: string): boolean =>
    !noise.has(key) && !(isHttp && httpFraming.has(key)) && !(key === "status" && grpc.length > 0);
  return Object.fromEntries([
    ...grpc,
    ...Object.entries(value)
      .filter(([key, item]) => isShown(key) && item !== undefined)
      .map(([key, item]) => [key, withoutNoise(item as Json, depth + 1)] as const),
  ]);
}

/** A string gets the quotes that it would have inside a list. */
const wholeText = (value: Json): string => formatBriefly([value], Infinity).slice(1, -1);

/** Shortens the longest parts instead of the end, which is where an object has its status. */
function shortenToFit(value: Json, length: number): string {
  const whole = wholeText(value);
  if (whole.length <= Math.max(length, maxLength.part)) return whole;
  if (typeof value !== "object" || value === null)
    return formatBriefly(whole, Math.max(length, maxLength.part));
  if (length < maxLength.part) return Array.isArray(value) ? "[…]" : "{…}";
  if (Array.isArray(value)) {
    const shown = value.slice(0, Math.floor(length / maxLength.part));
    const items = shown.map((item: Json) => shortenToFit(item, length / shown.length - 2));
    return `[${[...items, ...(shown.length < value.length ? ["…"] : [])].join(", ")}]`;
  }
  const fields = Object.entries(value).map(([key, item]) => ({
    key,
    item: item as Json,
    text: wholeText(item as Json),
  }));
  // Short fields come first, so that they leave the rest of their share to the long ones.
  let remaining = length;
  for (const [index, each] of fields.toSorted((a, b) => a.text.length - b.text.length).entries()) {
    each.text = shortenToFit(each.item, remaining / (fields.length - index) - each.key.length - 4);
    remaining -= each.text.length + each.key.length + 4;
  }
  return `{ ${fields.map(({ key, text }) => `${key}: ${text}`).join(", ")} }`;
}
