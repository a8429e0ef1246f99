import type { Drawing, PictureName } from "@/cluster/session/demonstration/picture";
import { setting } from "@/cluster/tours/apply/setting";
import { triangleOf } from "@/labs/raft-election/scenes/shared/triangle";
import type { SceneDefinition } from "@/lib/contract/scene";
import type { SceneScript, ScriptMessage } from "@/lib/contract/scene-script";
import type { WrittenText } from "@/lib/contract/text";

type Setting = Pick<SceneDefinition, "layout" | "phone" | "places" | "links">;

/** Converts a scene's layout into a script without frames. A link such as `a > b` is an arrow from a to b. */
export function toScript({
  layout,
  phone = layout,
  places,
  links = [],
}: Setting): SceneScript<WrittenText> {
  const toGrid = (rows: readonly string[]) => rows.map((row) => row.split(" "));
  return {
    layout: toGrid(layout),
    phone: toGrid(phone),
    places: Object.entries(places).map(([id, place]) => ({ id, ...place })),
    links: links.map((link) => {
      const [from = "", sign, to = ""] = link.split(" ");
      return { from, to, arrow: sign === ">" };
    }),
    controls: [],
    runs: [],
  };
}

/** The lessons' pictures, without their frames. */
export const pictureScripts: Readonly<Record<PictureName, SceneScript<WrittenText>>> = {
  cluster: toScript(setting),
  raft: toScript(triangleOf("etcd-1", "etcd-2", "etcd-3")),
};

/** Leaves out the lines to places that the picture doesn't have, such as a fourth node. */
export function cropDrawing(name: PictureName, drawing: Drawing): Drawing {
  const ids = pictureScripts[name].places.map(({ id }) => id);
  const isDrawn = ({ from, to }: Pick<ScriptMessage, "from" | "to">): boolean =>
    from !== to && ids.includes(from) && ids.includes(to);
  const { send = [], cut = [] } = drawing;
  return { ...drawing, send: send.filter(isDrawn), cut: cut.filter(isDrawn) };
}
