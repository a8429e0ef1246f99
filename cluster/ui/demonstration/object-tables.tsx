import { Fragment, type ReactNode } from "react";
import type { ObjectTable } from "@/cluster/session/demonstration/activity";
import type { Locale } from "@/lib/i18n/locales";
import styles from "./demonstration.module.css";
import { Pane } from "./pane";
import { demonstrationWords } from "./words";

interface Props {
  readonly tables: readonly ObjectTable[];
  readonly locale: Locale;
}

/** A cell's line may break only between its values, and never at the hyphen of a name. */
function listValues(cell: string): ReactNode {
  return cell.split(/(?<=,)/).map((value, index) => (
    <Fragment key={index}>
      {index > 0 && " "}
      <span>{value}</span>
    </Fragment>
  ));
}

export function ObjectTables({ tables, locale }: Props): ReactNode {
  const words = demonstrationWords[locale];
  return (
    <Pane title={words.objects} className={styles.tables}>
      {tables.map(({ kind, columns, rows, omitted }) => (
        <table key={kind} className={styles.objects} translate="no">
          <thead>
            <tr>
              {[kind, ...columns].map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ name, cells, isDeleted }) => (
              <tr key={name}>
                <th scope="row">{isDeleted ? <s>{name}</s> : name}</th>
                {isDeleted && <td colSpan={columns.length}>{words.deleted}</td>}
                {cells.map((cell, index) => (
                  <td key={index}>{listValues(cell)}</td>
                ))}
              </tr>
            ))}
            {(rows.length === 0 || omitted > 0) && (
              <tr>
                <td colSpan={columns.length + 1}>
                  {omitted > 0 ? words.omitted(omitted) : words.noObjects}
                </td>
              </tr>
            )}
          </tbody>
        </table>
      ))}
    </Pane>
  );
}
