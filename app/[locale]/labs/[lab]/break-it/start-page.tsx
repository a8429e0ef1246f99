import type { ReactNode } from "react";
import type { NextAction } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as breakIt from "@/lib/i18n/messages/break-it";
import { Button } from "@/lib/ui/primitives/button";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Page } from "@/lib/ui/shell/page";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import type { Position } from "../../../_tracks/positions";
import { TrackPosition } from "../../../_tracks/track-position";
import styles from "./break-it.module.css";
import type { Warnings } from "./scope";
import { isRefusal, type Refusal } from "./use-faulty-version";

interface Props {
  readonly locale: Locale;
  readonly title: string;
  readonly parent: { readonly id: string; readonly title: string };
  readonly positions: readonly Position[];
  /** `early`: the student is on a track, and has not finished the stages of any bug. */
  readonly state: "early" | "asking" | "loading" | "failed" | Refusal;
  readonly isOnTrack: boolean;
  readonly warnings: Warnings;
  /** The next step, once the track no longer waits for this one. */
  readonly next: NextAction | undefined;
  /** On a track, the URL of the step after this one. */
  readonly skipHref: string | undefined;
  /** Undefined until the reader is known. */
  readonly onStart: (() => void) | undefined;
  readonly onRetry: () => void;
}

/** The page before the workspace. It asks whether to start, or says why the exercise cannot open. */
export function StartPage(props: Props): ReactNode {
  const { locale, parent, state, isOnTrack, warnings, onStart } = props;
  const { lead, start } = breakIt[locale];
  const next = isRefusal(state) ? props.next : undefined;

  function describeCode(): string | undefined {
    if (state === "early") return start.tooEarly(parent.title);
    if (isOnTrack) return start.finishedOnly(parent.title);
    return warnings.spoils ? start.spoiler(parent.title) : undefined;
  }

  const code = describeCode();
  return (
    <Page narrow>
      <TrackPosition positions={props.positions} />
      <h1>{props.title}</h1>
      <p>{lead}</p>
      {code && <p>{code}</p>}
      {state === "asking" && warnings.isRecorded && <p>{start.recorded(parent.title)}</p>}
      {state === "loading" && <p role="status">{start.loading}</p>}
      {state === "failed" && (
        <Notice tone="warn" role="alert">
          {start.failed}
        </Notice>
      )}
      {isRefusal(state) && (
        <Notice tone="info" role="alert">
          {state.refusal[locale]} {next && isOnTrack && start.skipped}
        </Notice>
      )}
      <div className={styles.row}>
        {state === "asking" && (
          <Button kind="primary" disabled={!onStart} onClick={onStart}>
            {start.button}
          </Button>
        )}
        {state === "failed" && <Button onClick={props.onRetry}>{start.retry}</Button>}
        {next && <NextButtons next={next} />}
        <LinkButton
          kind={state === "early" || (isRefusal(state) && !next) ? "primary" : "secondary"}
          href={`/${locale}/labs/${parent.id}`}
        >
          {start.toLab}
        </LinkButton>
        {!next && props.skipHref && <LinkButton href={props.skipHref}>{start.skip}</LinkButton>}
      </div>
    </Page>
  );
}
