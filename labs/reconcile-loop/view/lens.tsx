import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import type { Pod } from "@reconcile/api";
import { frameLabel } from "@/labs/world/view/words";
import type { PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { Pods } from "./pods";
import { translations, podsWords } from "./words";

/** The lab's runs: desired and actual pods as in the lesson, and what the controller heard. */
function Picture({ moment, locale }: PictureProps) {
  const shown = podsOf(moment.states.get("apiserver"));
  return shown && <Pods words={podsWords[locale]} {...shown} />;
}

interface Shown {
  readonly desired: number;
  readonly pods: readonly {
    readonly name: string;
    readonly ending: boolean;
    readonly ready?: boolean;
  }[];
}

/** What behaviours/scene.ts puts into the API server's state. */
function podsOf(state: Json | undefined): Shown | undefined {
  const { shows } = (state ?? {}) as {
    readonly shows?: { desired: number | null } & Omit<Shown, "desired">;
  };
  return shows?.pods && { desired: shows.desired ?? 0, pods: shows.pods };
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

const lens: TraceLens = { message, translations, Picture };
export default lens;
