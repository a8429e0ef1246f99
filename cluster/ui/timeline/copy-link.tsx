import { Link2 } from "lucide";
import { useEffect, useState, type ReactNode } from "react";
import { copyText } from "@/lib/browser/copy-text";
import { siteUrl } from "@/lib/browser/site-url";
import { missionPath } from "@/lib/contract/mission";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { encodeLink, linkLimits, sharedRunOf } from "@/cluster/session/timeline/link";
import { recordingUntil } from "@/cluster/session/timeline/history";
import shared from "../common/console.module.css";
import type { PanelProps } from "../store/store";
import styles from "./timeline.module.css";
import { timelineWords } from "./words";

/** For how many real ms a confirmation stays. */
const messageTime = 6_000;

/** The most characters in a message on Discord, whose limit is among the lowest. */
const chatLimit = 2_000;

/** Copies a link to the shown run, which opens at the selected moment. */
export function CopyLink({
  state: { past, bootConfig, moment, status },
  locale,
}: PanelProps): ReactNode {
  const words = timelineWords[locale].link;
  const [message, setMessage] = useState<{ text: string; fades?: boolean; url?: string }>();
  const isReady = status?.isBooting === false && past.moments.length > 0;

  useEffect(() => {
    if (!message?.fades) return;
    const timer = setTimeout(() => setMessage(undefined), messageTime);
    return () => clearTimeout(timer);
  }, [message]);

  async function copy(): Promise<void> {
    const mission = bootConfig.mission?.id;
    const untilMoment = moment && {
      ...past,
      recording: recordingUntil(past, moment),
      moments: past.moments.slice(0, past.moments.indexOf(moment) + 1),
    };

    // If the whole run is too big for a link, the part up to the selected moment may fit.
    for (const candidate of [past, untilMoment]) {
      const run = candidate && sharedRunOf(candidate, { mission, nodes: bootConfig.nodes }, moment);
      const link = run && encodeLink(run);
      if (!link || "problem" in link) continue;
      const page =
        mission === undefined ? location.pathname : siteUrl(missionPath(locale, mission));
      const url = new URL(page + link.fragment, location.href).href;
      const isCopied = await copyText(url);
      if (!isCopied) return setMessage({ text: words.notCopied, url });
      const isLong = url.length > chatLimit;
      const notes = [
        words.copied,
        run.hadOwnCode && words.withoutCode,
        isLong && words.long(url.length),
      ];
      return setMessage({ text: notes.filter(Boolean).join(" "), fades: !isLong });
    }

    setMessage({ text: words.tooBig(linkLimits.minutes) });
  }

  return (
    <>
      <Button
        size="small"
        kind="quiet"
        title={words.copy}
        aria-disabled={!isReady}
        onClick={() => isReady && void copy()}
      >
        <Icon of={Link2} size={14} /> <span className={styles.label}>{words.copy}</span>
      </Button>
      <div role="status" className={styles.message}>
        {message?.text}
        {message?.url && (
          <input
            readOnly
            className={shared.select}
            aria-label={words.field}
            value={message.url}
            onFocus={({ target }) => target.select()}
          />
        )}
        {message && !message.fades && (
          <Button size="small" onClick={() => setMessage(undefined)}>
            {timelineWords[locale].compare.close}
          </Button>
        )}
      </div>
    </>
  );
}
