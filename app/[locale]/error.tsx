"use client";

import * as messages from "@/lib/i18n/messages/error-page";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { PlainMessage } from "@/lib/ui/message/plain-message";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { usePagePath } from "@/lib/ui/shell/use-page-path";

/** The server has answered with the cause, so it can also send these words. */
const loadOutageWords = () => import("@/lib/i18n/messages/outage");

/** Shown when a page has failed on our side. Details stay in the server's log, under the reference shown here. */
export default function ErrorPage({
  error,
  retry,
}: {
  error: Error & { digest?: string };
  retry: () => void;
}) {
  const locale = usePagePath().startsWith("/zh") ? "zh" : "en";
  const text = messages[locale];
  // Set by getViewer().
  const outage = error.digest === "database-broken" || error.digest === "disk-full";
  const { title, explanation } = useLoaded(loadOutageWords, outage).value?.[locale] ?? text;
  return (
    <PlainMessage
      title={title}
      actions={
        <>
          <button type="button" className={buttonClass({ kind: "primary" })} onClick={retry}>
            {text.retry}
          </button>
          <LinkButton href={`/${locale}/course`}>{text.home}</LinkButton>
        </>
      }
    >
      <p>{explanation}</p>
      {error.digest && !outage && (
        <p>
          {text.reference} <code translate="no">{error.digest}</code>
        </p>
      )}
    </PlainMessage>
  );
}
