import type { ReactNode } from "react";
import type { Conversation } from "@/lib/classes/reports/threads";
import * as messages from "@/lib/i18n/messages/class-help";
import { ActionForm } from "./forms.client";
import styles from "./help.module.css";
import type { ClassPage } from "./open-page";

interface Props {
  readonly page: ClassPage;
  /** One thread, or several about the same failure. */
  readonly threads: readonly Conversation[];
  readonly children?: ReactNode;
}

const look = { kind: "secondary", size: "small" } as const;

/** The buttons that claim and close threads. */
export function ThreadActions({ page, threads, children }: Props): ReactNode {
  const words = messages[page.locale].thread;
  const isClosed = threads.every(({ last }) => last.closedAt);
  const isWaiting = threads.every(({ waiting }) => waiting.length > 0);
  if (page.me.class.archivedAt) return null;
  return (
    <div className={styles.actions}>
      {children}
      {page.staff && isWaiting && <Claim page={page} threads={threads} />}
      {isClosed && <span>{words.closed}</span>}
      {!isClosed && (isWaiting || !page.staff) && (
        <ActionForm
          {...page.action("close", { commentIds: threads.map(({ last }) => last.id) })}
          {...look}
          submit={threads.length > 1 ? words.closeAll : words.close}
        />
      )}
    </div>
  );
}

function Claim({ page, threads }: Props): ReactNode {
  const words = messages[page.locale].thread;
  const isOwn = threads.every(({ claimedBy }) => claimedBy?.id === page.viewer.id);
  const other = threads.find(({ claimedBy }) => claimedBy && claimedBy.id !== page.viewer.id);
  const free = ["claim", threads.length > 1 ? words.claimAll : words.claim] as const;
  const taken = isOwn
    ? (["release", words.release] as const)
    : (["take-over", words.takeOver] as const);
  const [change, label] = isOwn || other ? taken : free;
  const commentIds = threads.flatMap(({ waiting }) => waiting.map(({ id }) => id));
  return (
    <>
      <ActionForm {...page.action("claim", { commentIds, change })} {...look} submit={label} />
      {isOwn && <span>{words.claimedByYou}</span>}
      {other && <span>{words.claimedBy(other.claimedBy!.name)}</span>}
    </>
  );
}
