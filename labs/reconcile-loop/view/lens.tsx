import type { Locale } from "@/lib/i18n/locales";
import type { Json, Trace } from "@/lib/sim";
import type { Pod } from "@reconcile/api";
import { frameLabel } from "@/labs/world/view/words";
import type { LaneSpan, PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { callsOf, clusterOf, openCall, endsWrongCall } from "./calls";
import { fieldsOf } from "./fields";
import { Pods } from "./pods";
import { tellState, tellViolation } from "./sentences";
import { translations, podsWords } from "./words";

/** More pods than this are a number, and their names would only fill the column. */
const mostNamed = 9;

/** The lab's runs: desired and actual pods as in the lesson, and what the controller heard. */
function Picture({ moment, locale }: PictureProps) {
  const shown = clusterOf(moment.states.get("apiserver"));
  if (!shown) return null;
  const isDense = Math.max(shown.desired, shown.pods.length) > mostNamed;
  return <Pods words={podsWords[locale]} {...shown} size={isDense ? "dense" : "small"} />;
}

/** Each call of `onEvent` that took time, with its event: a repeated event has only one arrow, but a call for each delivery. */
function spans(trace: Trace): LaneSpan[] {
  const open = openCall(trace);
  const ended = callsOf(trace)
    .filter(({ from, to }) => to > from)
    .map(({ from, to, event, delivery = 1 }): LaneSpan => ({
      process: "controller",
      from,
      to,
      label: delivery > 1 ? `${event} #${delivery}` : event,
      tone: "muted",
    }));
  if (!open) return ended;
  return [
    ...ended,
    { process: "controller", from: open.from, to: Infinity, label: open.event, tone: "muted" },
  ];
}

/** `DELETE web-a`, `GET pods`, `DELETED web-a`: short enough for an arrow. Namespace, version and the object's other fields say nothing here. */
function message(frame: Json, locale: Locale): string {
  const { request, text = "" } = frame as {
    readonly request?: { readonly method: string; readonly url: string };
    readonly text?: string;
  };
  if (text.startsWith("{")) {
    const { type, object } = JSON.parse(text) as { readonly type: string; readonly object: Pod };
    return `${type} ${object.metadata?.name}`;
  }
  if (request === undefined) return frameLabel(frame, locale);
  const [path = ""] = request.url.split("?");
  const [resource, ...object] = path.replace(/^.*\/namespaces\/default\//, "").split("/");
  return `${request.method} ${object.join("/") || resource}`;
}

const lens: TraceLens = {
  message,
  state: tellState,
  fields: fieldsOf,
  violation: tellViolation,
  isMistake: endsWrongCall,
  spans,
  spansLegend: {
    en: "onEvent is handling this event (#2, #3: the same event again)",
    zh: "onEvent 正在处理这个事件（#2、#3 表示重复送达）",
  },
  translations,
  Picture,
  inlinePicture: true,
  pictureAtEnd: true,
};
export default lens;
