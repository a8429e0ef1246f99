import type { Json } from "@/lib/sim";
import type { TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";
import { Picture } from "./picture";
import { tellObjects } from "./sentences";

/** A request such as `GET Pod/a`, a watch event such as `ADDED Pod/a`, or a response's status. */
function message(json: Json): string {
  const { verb, at, type, object, status } = fieldsOf(json);
  if (typeof verb === "string") return `${verb} ${String(at)}`;
  const { kind, metadata } = fieldsOf(object);
  if (typeof type === "string") return `${type} ${String(kind)}/${String(fieldsOf(metadata).name)}`;
  return String(fieldsOf(status).reason ?? "OK");
}

const lens: TraceLens = {
  state: tellObjects,
  message,
  // A harmful write is the only event that the tests mark with a note.
  isMistake: ({ kind }) => kind === "note",
  fields: (_process, state) => ({
    objects: objectsOf(fieldsOf(state).objects).map(({ address }) => String(address)),
  }),
  translations: { zh: { controller: "控制器", objects: "对象" } },
  Picture,
  inlinePicture: true,
};
export default lens;
