import { Route } from "lucide";
import type { ReactNode } from "react";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { OnTracks } from "./on-tracks";
import type { Position } from "./positions";
import styles from "./track-position.module.css";

interface Props {
  readonly positions: readonly Position[];
  /** For a header with little room. The track's title is then a tooltip. */
  readonly isCompact?: boolean;
}

/** "Step 4 of 17", as a link to the reader's track. It shows nothing to a reader on another track, or on none. */
export function TrackPosition({ positions, isCompact = false }: Props): ReactNode {
  return positions.map(({ track, title, href, number, label, stages }) => (
    <OnTracks key={`${track} ${number}`} ids={[track]}>
      <p className={styles.position} data-compact={isCompact || undefined}>
        <Link href={href} title={isCompact ? title : undefined}>
          <Icon of={Route} size={14} /> <b>{label}</b>
          {isCompact ? <VisuallyHidden> · {title}</VisuallyHidden> : ` · ${title}`}
        </Link>
        {stages && <span className={styles.stages}> · {stages}</span>}
      </p>
    </OnTracks>
  ));
}
