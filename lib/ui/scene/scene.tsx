import type { ReactNode } from "react";
import { inlineMarkup } from "../mdx/inline-markup";
import { LazyPlayer } from "./lazy-player";
import { Picture } from "./picture";
import type { PlayerProps } from "./player";
import styles from "./scene.module.css";
import { framesAt, previewOf, SceneView } from "./scene-view";

export interface SceneFrameProps {
  /** `<lab>/<scene>`. A scene that is written in the text has no name. */
  readonly name?: string | undefined;
  readonly caption: string;
  /** The author's text below the scene. */
  readonly remark?: ReactNode;
  readonly children: ReactNode;
}

export function SceneFrame({ name = "", caption, remark, children }: SceneFrameProps) {
  return (
    <figure className={styles.frame} data-scene={name}>
      <figcaption className={styles.caption}>{inlineMarkup(caption)}</figcaption>
      {children}
      {remark && <div className={styles.afterword}>{remark}</div>}
    </figure>
  );
}

/** A small animated figure. The server renders its last step, so the page has a picture without any script. */
export function Scene({ script, strings, children, ...frame }: PlayerProps & SceneFrameProps) {
  const preview = previewOf(script);
  return (
    <SceneFrame {...frame} remark={children}>
      <LazyPlayer script={script} strings={strings}>
        <SceneView script={script} strings={strings} position={preview}>
          <Picture script={script} frame={framesAt(script, preview).at(-1)!} />
        </SceneView>
      </LazyPlayer>
    </SceneFrame>
  );
}
