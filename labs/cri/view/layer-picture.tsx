import type { CSSProperties, ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { originOf, pathsOf } from "../figure";
import { layerOf } from "../file-lines";
import { layerWords } from "./words";
import styles from "./layer-picture.module.css";

export interface LayerPictureProps {
  readonly locale: Locale;
  /** The lowest first, an entry a line (file-lines.ts). */
  readonly layers: readonly (readonly string[])[];
  /** The highest layer is a container's own, and not part of the image. */
  readonly own?: boolean;
  readonly tree: readonly string[];
  /** The file system that is compared with: what is new is marked. */
  readonly before?: readonly string[];
  /** What a reader can do with a path. */
  readonly actions?: (path: string, kind: "file" | "directory") => ReactNode;
}

/** Layers in a pile, and beside it the one file system that they make. Each file has the number of the layer that it comes from. */
export function LayerPicture({
  locale,
  layers,
  own = false,
  tree,
  before,
  actions,
}: LayerPictureProps) {
  const words = layerWords[locale];
  const paths = layers.map((layer) => pathsOf(layerOf(layer)));
  const visible = new Set(pathsOf(layerOf(tree)));
  const isOwn = (layer: number) => own && layer === layers.length;

  return (
    <div className={styles.picture} data-own={own}>
      <div>
        <p className={styles.title}>{words.layers}</p>
        <ol className={styles.pile}>
          {layers
            .map((layer, i) => (
              <li key={i} data-own={isOwn(i + 1)}>
                <p className={styles.name}>
                  <span className={styles.number} data-own={isOwn(i + 1)}>
                    {i + 1}
                  </span>
                  {isOwn(i + 1) ? words.own : words.layer}
                </p>
                {layer.length === 0 && <span className={styles.none}>{words.unchanged}</span>}
                <ul>
                  {layer.map((line, k) => {
                    const path = paths[i]![k]!;
                    const hides = /(^|\/)\.wh\./.test(path);
                    const hidden =
                      !visible.has(path) ||
                      (!line.endsWith("/") && originOf(path, paths) !== i + 1);
                    return (
                      <li key={k} data-role={hides ? "hides" : hidden ? "hidden" : "seen"}>
                        <Line line={line} />{" "}
                        {(hides || hidden) && <em>{hides ? words.hides : words.hidden}</em>}
                      </li>
                    );
                  })}
                </ul>
              </li>
            ))
            .reverse()}
        </ol>
      </div>
      <div>
        <p className={styles.title}>{words.tree}</p>
        <ul className={styles.tree}>
          {tree.map((line) => {
            const [path] = pathsOf(layerOf([line])) as [string];
            const layer = originOf(path, paths);
            const depth = { "--depth": path.split("/").length - 1 } as CSSProperties;
            const isNew = before !== undefined && !before.includes(line);
            return (
              <li key={line} style={depth} data-changed={isNew}>
                <span className={styles.path}>
                  <Line line={line} below />
                </span>
                {actions?.(path, line.endsWith("/") ? "directory" : "file")}
                {layer > 0 && (
                  <span className={styles.number} data-own={isOwn(layer)} title={words.from(layer)}>
                    <VisuallyHidden>{words.from(layer)}</VisuallyHidden>
                    <span aria-hidden>{layer}</span>
                  </span>
                )}
              </li>
            );
          })}
          {tree.length === 0 && <li className={styles.none}>{words.empty}</li>}
        </ul>
      </div>
    </div>
  );
}

/** A path, and behind it what is there. `below`: without the directories above it, which the indentation shows. */
function Line({ line, below = false }: { readonly line: string; readonly below?: boolean }) {
  const [path = "", sign = "", ...rest] = line.split(" ");
  const name = below ? path.replace(/^.*\/(?=.)/, "") : path;
  return (
    <>
      <code translate="no">{name}</code>{" "}
      {rest.length > 0 && <small>{(sign === "=" ? rest : [sign, ...rest]).join(" ")}</small>}
    </>
  );
}
