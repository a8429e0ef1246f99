import { Flag } from "lucide";
import { Icon } from "./icon";
import styles from "./report-link.module.css";

/** "Report a problem". It opens in a new tab, so that the student keeps their place. */
export function ReportLink({ href, children }: { href: string; children: string }) {
  return (
    <p className={styles.report}>
      <a href={href} target="_blank" rel="noreferrer">
        <Icon of={Flag} size={14} /> {children}
      </a>
    </p>
  );
}
