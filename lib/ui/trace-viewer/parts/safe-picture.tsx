import type { ComponentType, ReactNode } from "react";
import { Boundary } from "@/lib/ui/loading/boundary";
import type { PictureProps } from "../lens";
import styles from "./parts.module.css";

interface Props extends PictureProps {
  readonly of: ComponentType<PictureProps>;
}

/** A lab's picture. It draws values from a student's code, so it may fail at one moment and work at the next. */
export function SafePicture({ of: Picture, ...props }: Props): ReactNode {
  return (
    <Boundary input={props.moment}>
      <div className={styles.picture}>
        <Picture {...props} />
      </div>
    </Boundary>
  );
}
