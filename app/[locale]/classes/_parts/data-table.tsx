import type { CSSProperties, ReactNode } from "react";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Table } from "@/lib/ui/primitives/table";
import styles from "./classes.module.css";

/** On a phone, a table stacks each row's cells and labels them, so that no edge cuts a number. */
const phoneLayout = classNames(styles.stacked, styles.wrapped, styles.labeled);

export function DataTable({
  label,
  head,
  className = phoneLayout,
  children,
}: {
  label: string;
  head: readonly (string | false)[];
  /** Replaces the layout for a phone, and must bring one of its own. */
  className?: string | undefined;
  children: ReactNode;
}) {
  const titles = head.filter((title): title is string => Boolean(title));
  const labels: CSSProperties = Object.fromEntries(
    titles.map((title, index) => [`--column-${index + 1}`, JSON.stringify(title)]),
  );

  return (
    <Table label={label} className={classNames(styles.data, className)} style={labels}>
      <thead>
        <tr>
          {titles.map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </Table>
  );
}
