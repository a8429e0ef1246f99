import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { frameLabel } from "@/labs/world/view/words";
import type { PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { ClusterPicture } from "./cluster-picture";
import { worldOf } from "./cluster-state";
import { nameInRequest, tellNote, tellState } from "./sentences";

/** `POST pods`, `DELETED db-1`, `MemberAddAsLearner`: what an arrow has room for. */
function word(message: Json, locale: Locale): string {
  const { request, headers, text } = fieldsOf(message);
  if (typeof text === "string" && text.startsWith("{")) return eventIn(text);
  const { method, url } = fieldsOf(request);
  if (typeof url === "string") {
    if (url.startsWith("/etcdserverpb.")) return url.split("/").at(-1) ?? url;
    const [path = ""] = url.split("?");
    return `${String(method)} ${path.replace(/^.*\/namespaces\/default\//, "")}`;
  }
  const status = fieldsOf(headers)["grpc-status"];
  return typeof status === "string" ? status : frameLabel(message, locale);
}

/** In a sentence, a request also names its object: `POST pods db-1`. */
function messagePhrase(message: Json, locale: Locale): string | undefined {
  const name = nameInRequest(message);
  return name && `${word(message, locale)} ${name}`;
}

function eventIn(line: string): string {
  try {
    const { type, object } = fieldsOf(JSON.parse(line) as Json);
    return `${String(type)} ${String(fieldsOf(fieldsOf(object).metadata).name)}`;
  } catch {
    return line.slice(0, 40);
  }
}

function Picture({ moment, before, locale }: PictureProps) {
  if (!moment.states.has("etcd")) return null;

  return (
    <ClusterPicture
      world={worldOf(moment.states)}
      before={before && worldOf(before.states)}
      locale={locale}
    />
  );
}

/** An operator at work: what it asks for, and the cluster that comes of it. */
const lens: TraceLens = { messagePhrase, state: tellState, note: tellNote, message: word, Picture };
export default lens;
