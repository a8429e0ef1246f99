import type { Json } from "@/lib/sim";
import type { TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";
import { Picture } from "./picture";

/** A request such as `GET ConfigMap/default/a`, the names in a revision, or a response's status. */
function message(json: Json): string {
  const { verb, id, manifests, status } = fieldsOf(json);
  if (typeof verb === "string") return `${verb} ${String(id)}`;
  if (manifests === undefined) return String(fieldsOf(status).reason ?? "OK");
  return `[${objectsOf(manifests)
    .map(({ metadata }) => fieldsOf(metadata).name)
    .join(", ")}]`;
}

const lens: TraceLens = {
  message,
  // A harmful deletion is the only event that the tests mark with a note.
  isMistake: ({ kind }) => kind === "note",
  fields(_process, state) {
    const { objects, inventory } = fieldsOf(state);
    const ids = objectsOf(objects).map(({ id }) => String(id));
    return { objects: ids, ...(inventory !== undefined && { inventory }) };
  },
  translations: { zh: { repository: "仓库", objects: "对象", inventory: "对象名录" } },
  Picture,
  inlinePicture: true,
};
export default lens;
