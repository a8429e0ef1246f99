import { ArrowRight } from "lucide";
import type { ReactNode } from "react";
import type { NextAction } from "@/lib/contract/track";
import type { ButtonLook } from "../primitives/button-class";
import { Icon } from "../primitives/icon";
import { LinkButton } from "../primitives/link-button";
import { StatusMark } from "../primitives/status-mark";
import styles from "./next-buttons.module.css";

interface Props extends Pick<ButtonLook, "size"> {
  readonly next: NextAction;
  /** False if the page has a more urgent action. */
  readonly isMain?: boolean;
}

/** The main action after a step, and the news that a track is finished. The parent lays them out. */
export function NextButtons({ next, isMain = true, ...look }: Props): ReactNode {
  return (
    <>
      {next.finished && (
        <div className={styles.finished}>
          <StatusMark status="passed" wrap>
            {next.finished}
          </StatusMark>
        </div>
      )}
      <LinkButton
        {...look}
        kind={isMain ? "primary" : "secondary"}
        data-next-step={isMain ? "" : undefined}
        href={next.href}
      >
        {next.label} <Icon of={ArrowRight} />
      </LinkButton>
      {next.other && (
        <LinkButton {...look} href={next.other.href}>
          {next.other.label}
        </LinkButton>
      )}
    </>
  );
}
