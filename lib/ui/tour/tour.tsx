import type { ReactNode } from "react";
import { OutsideReaderView } from "../mdx/reader-view";
import { LazyPlayer } from "../scene/lazy-player";
import { Picture } from "../scene/picture";
import { Stage, type TourProps } from "./stage";
import styles from "./tour.module.css";

/** Text with a picture beside it that follows the reader. The server renders the first step, so the page is complete without any script. */
export function Tour({ children, ...props }: TourProps & { readonly children: ReactNode }) {
  const { scene } = props.script;
  const still = (
    <Stage {...props} step={0} isBroken={false}>
      <Picture script={scene} frame={scene.runs[0]!.frames[0]!} />
    </Stage>
  );
  return (
    <div className={styles.tour} data-tour={props.name} data-wide-figure="">
      <OutsideReaderView data-stage>
        <LazyPlayer tour={props}>{still}</LazyPlayer>
      </OutsideReaderView>
      <div className={styles.text}>{children}</div>
    </div>
  );
}
