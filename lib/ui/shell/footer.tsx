import type { ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import styles from "./footer.module.css";

export const footerId = "site-footer";

export interface FooterProps {
  /** What this is and under which terms, in a sentence. */
  note: ReactNode;
  label: string;
  links: readonly { href: string; label: string }[];
}

/** The bottom of every page but the workspace. */
export function Footer({ note, label, links }: FooterProps) {
  return (
    <footer id={footerId} className={styles.footer}>
      <div className={styles.row}>
        <p className={styles.note}>{note}</p>
        <nav aria-label={label}>
          <ul className={styles.links}>
            {links.map(({ href, label: name }) => (
              <li key={href}>
                <a href={siteUrl(href)}>{name}</a>
              </li>
            ))}
          </ul>
        </nav>
      </div>
    </footer>
  );
}
