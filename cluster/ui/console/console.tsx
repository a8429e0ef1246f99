import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Link } from "@/lib/ui/primitives/link";
import { RunNotices } from "../timeline/notices";
import { Timeline } from "../timeline/timeline";
import type { RunsProps } from "../timeline/use-runs";
import { ClusterPanel } from "./cluster-panel";
import styles from "../common/console.module.css";
import { FilesPanel } from "./files-panel";
import { ConsoleLayout } from "./layout";
import type { ClusterServices } from "../store/services";
import { Toolbar } from "./toolbar";
import { capstone, consoleWords } from "../common/words";

export interface ClusterPageProps {
  readonly locale: Locale;
  readonly services: ClusterServices;
  readonly hasMissions: boolean;
  /** Whether the course has the lesson about the cluster. */
  readonly hasLesson: boolean;
  /** The ids of the course's labs. */
  readonly labs: readonly string[];
}

interface Props extends ClusterPageProps {
  readonly panel: RunsProps;
  /** The lab whose part is selected in the drawing at first. */
  readonly firstSelected?: string;
  /** A line with a button, above the terminal. */
  readonly offer: { readonly text: string; readonly action: ReactNode } | undefined;
  readonly notice?: ReactNode;
  /** More buttons for the toolbar. */
  readonly buttons?: ReactNode;
}

/** A cluster without a mission, with all its parts and controls. */
export function ClusterConsole(props: Props): ReactNode {
  const { locale, hasMissions, hasLesson, labs, panel, firstSelected, offer, notice } = props;
  const words = consoleWords[locale];
  return (
    <ConsoleLayout
      {...panel}
      title={words.title}
      links={
        <>
          {hasMissions && <Link href={`/${locale}/missions`}>{words.missions.all}</Link>}
          {hasLesson && <Link href={`/${locale}/learn/${capstone.lesson}`}>{words.lesson}</Link>}
        </>
      }
      toolbar={<Toolbar {...panel}>{props.buttons}</Toolbar>}
      tabs={{
        cluster: (
          <ClusterPanel {...panel} canSwitchParts labs={labs} firstSelected={firstSelected} />
        ),
        files: <FilesPanel {...panel} />,
      }}
      notice={
        <>
          {notice}
          <RunNotices {...panel} />
        </>
      }
      timeline={<Timeline {...panel} />}
      status={
        offer && (
          <div className={styles.status}>
            <div className={styles.outcome}>
              <span className={styles.note}>{offer.text}</span>
              {offer.action}
            </div>
          </div>
        )
      }
    />
  );
}
