import type { ReactNode } from "react";
import { Button } from "@/lib/ui/primitives/button";
import styles from "./classes.module.css";
import { Input } from "./fields.client";
import type { ClassPage } from "./open-page";

interface Props {
  page: ClassPage;
  /** The id of the element to scroll to afterward. */
  anchor?: string;
}

/** Reloads the page with the search in `?q=`, and without its other filters. */
export function PersonSearch({ page: { t, query }, anchor }: Props): ReactNode {
  return (
    <form key={query["q"]} role="search" action={anchor && `#${anchor}`} className={styles.filters}>
      <Input
        name="q"
        type="search"
        label={t.table.search}
        placeholder={t.table.searchHint}
        defaultValue={query["q"]}
      />
      <Button type="submit">{t.table.apply}</Button>
    </form>
  );
}
