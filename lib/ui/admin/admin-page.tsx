import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as admin from "@/lib/i18n/messages/admin";
import { LinkButton } from "../primitives/link-button";
import { Link } from "../primitives/link";
import { Table } from "../primitives/table";
import { Page } from "../shell/page";
import styles from "./admin.module.css";

export type AdminPageName = keyof typeof admin.en.pages;

export function AdminPage({
  locale,
  current,
  children,
}: {
  locale: Locale;
  current: AdminPageName;
  children: ReactNode;
}) {
  const { title, pages } = admin[locale];
  return (
    <Page>
      <h1>{title}</h1>
      <nav aria-label={title} className={styles.tabs}>
        {Object.entries(pages).map(([name, label]) => (
          <Link
            key={name}
            href={`/${locale}/admin${name === "overview" ? "" : `/${name}`}`}
            aria-current={name === current ? "page" : undefined}
          >
            {label}
          </Link>
        ))}
      </nav>
      <div className={styles.stack}>{children}</div>
    </Page>
  );
}

/** Values by their label. Null ones are left out. */
export function Facts({ of }: { of: Readonly<Record<string, ReactNode>> }) {
  return (
    <dl className={styles.facts}>
      {Object.entries(of)
        .filter(([, value]) => value !== null)
        .map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}

interface ListProps<Item> {
  label: string;
  items: readonly Item[];
  /** Each column's cell, by its heading. */
  columns: Readonly<Record<string, (item: Item) => ReactNode>>;
  empty?: string;
}

export function List<Item>({ label, items, columns, empty }: ListProps<Item>) {
  if (items.length === 0) return <p>{empty}</p>;
  return (
    <Table label={label} className={styles.rows}>
      <thead>
        <tr>
          {Object.keys(columns).map((heading) => (
            <th key={heading} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {items.map((item, index) => (
          <tr key={index}>
            {Object.entries(columns).map(([heading, cell]) => (
              <td key={heading} data-heading={heading}>
                {cell(item)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

export function Pager({
  locale,
  page,
  more,
  href,
}: {
  locale: Locale;
  page: number;
  more: boolean;
  href: (page: number) => string;
}) {
  const text = admin[locale].paging;
  if (page === 1 && !more) return null;
  return (
    <nav aria-label={text.label} className={styles.bar}>
      {page > 1 && <LinkButton href={href(page - 1)}>{text.previous}</LinkButton>}
      {more && <LinkButton href={href(page + 1)}>{text.next}</LinkButton>}
    </nav>
  );
}
