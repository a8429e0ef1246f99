import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "./classes.module.css";
import { type ClassPage, withQuery } from "./open-page";

/**
 * The rows that the query asks for, and the links to the others.
 * @param list names a page's second list, which has its own query parameter
 */
export function paginate<Row>(
  { t, query }: ClassPage,
  path: string,
  all: readonly Row[],
  list = { param: "page", label: t.table.pages },
  pageSize = 100,
) {
  const last = Math.ceil(all.length / pageSize);
  const number = Math.max(1, Math.min(last, Number.parseInt(query[list.param] ?? "") || 1));
  const start = (number - 1) * pageSize;
  const rows = all.slice(start, start + pageSize);
  const href = (page: number) => withQuery(path, { ...query, [list.param]: String(page) });
  const pager = last > 1 && (
    <nav aria-label={list.label} className={styles.pager}>
      {t.table.range(start + 1, start + rows.length, all.length)}
      {number > 1 && (
        <LinkButton size="small" href={href(number - 1)}>
          {t.table.previous}
        </LinkButton>
      )}
      {number < last && (
        <LinkButton size="small" href={href(number + 1)}>
          {t.table.next}
        </LinkButton>
      )}
    </nav>
  );
  return { rows, pager };
}
