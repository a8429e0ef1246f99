import type { Json } from "@/lib/sim";
import type { Locale } from "@/lib/i18n/locales";
import type { PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { NodePicture } from "@/labs/runtime-adapter/view/node-picture";
import { nodeOf } from "@/labs/runtime-adapter/view/node-state";
import { frameLabel } from "@/labs/world/view/words";
import { LayerPicture } from "./layer-picture";
import { layerWords } from "./words";
import styles from "./lens.module.css";

/** Layers and their file system, or a node with its images and pods: whatever a test is about. */
const lens: TraceLens = { message, Picture, inlinePicture: true };
export default lens;

function Picture({ moment, before, locale }: PictureProps) {
  const stack = stackOf(moment.states.get("rootfs"));
  if (stack !== undefined) {
    return (
      <LayerPicture
        locale={locale}
        layers={stack.layers}
        tree={stack.tree}
        before={stackOf(before?.states.get("rootfs"))?.tree}
      />
    );
  }

  const state = moment.states.get("containerd");
  if (state === undefined) return null;
  const words = layerWords[locale];

  const commands = commandsOf(state);
  if (commands.length > 0) {
    return (
      <section className={styles.container} aria-label={words.commands}>
        <h4>{words.commands}</h4>
        <ul>
          {commands.map(({ command, state: is }, i) => (
            <li key={i} data-running={is === "running"}>
              <code translate="no">{command}</code> {words.command(is)}
            </li>
          ))}
        </ul>
      </section>
    );
  }

  const images = imagesOf(state);

  return (
    <div className={styles.node}>
      {images.length > 0 && (
        <section aria-label={words.images}>
          <h4>{words.images}</h4>
          <ul>
            {images.map(({ id, names }) => (
              <li key={id}>
                <code translate="no">{names.join(" ") || words.nameless}</code>{" "}
                <small>{shortDigest(id)}</small>
              </li>
            ))}
          </ul>
        </section>
      )}
      <NodePicture
        node={nodeOf(state)}
        before={before && nodeOf(before.states.get("containerd"))}
        locale={locale}
      />
    </div>
  );
}

/** `manifest 1`, `blob 1f3a`: what a registry is asked for, short enough for an arrow. */
function message(frame: Json, locale: Locale): string {
  const { request } = frame as { readonly request?: { readonly url: string } };
  const [, kind, reference = ""] = /\/(manifest|blob)s\/([^/]+)$/.exec(request?.url ?? "") ?? [];
  return kind === undefined ? frameLabel(frame, locale) : `${kind} ${shortDigest(reference)}`;
}

const shortDigest = (text: string) => text.replace(/^sha256:(.{4}).*$/, "$1");

/** What behaviours/layers.ts puts into the trace. */
function stackOf(state: Json | undefined): { layers: string[][]; tree: string[] } | undefined {
  const { layers, tree } = (state ?? {}) as { layers?: string[][]; tree?: string[] };
  return layers && tree && { layers, tree };
}

/** The commands that a test of the lab "cri-exec" had run in a container, the oldest first. */
function commandsOf(state: Json): { command: string; state: string }[] {
  return (state as { commands?: { command: string; state: string }[] }).commands ?? [];
}

/** What behaviours/node-scene.ts puts into it; the names are a student's. */
function imagesOf(state: Json): { id: string; names: string[] }[] {
  return (state as { images?: { id: string; names: string[] }[] }).images ?? [];
}
