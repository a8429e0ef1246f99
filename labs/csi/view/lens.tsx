import type { Json } from "@/lib/sim";
import type { Locale } from "@/lib/i18n/locales";
import type { PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { frameLabel } from "@/labs/world/view/words";
import { StoragePicture } from "./storage-picture";
import { storageOf } from "./storage-state";

/** A gRPC call by its name, and its answer by the status, since HTTP's is always 200. */
function word(message: Json, locale: Locale): string {
  const { request, headers } = fieldsOf(message);
  const url = fieldsOf(request).url;
  const status = fieldsOf(headers)["grpc-status"];
  if (typeof url === "string") return url.split("/").at(-1) ?? url;
  return typeof status === "string" ? status : frameLabel(message, locale);
}

function Picture({ moment, before, locale }: PictureProps) {
  if (!moment.states.has("cloud")) return null;

  return (
    <StoragePicture
      storage={storageOf(moment.states)}
      before={before && storageOf(before.states)}
      locale={locale}
    />
  );
}

/** The tests' two notes that are not the name of a call. */
function note(text: string, locale: Locale): string | undefined {
  if (locale !== "zh") return undefined;
  return text
    .replace(/^(\S+) is deleted$/, "删除 $1")
    .replace(/^(\S+) for: /, "$1 的使用者：")
    .replace(/no pod$/, "没有 Pod");
}

/** A driver at work: arrows name the calls, the picture shows how far each volume has come. */
const lens: TraceLens = { note, message: word, Picture, inlinePicture: true };
export default lens;
