import type { ReactNode } from "react";
import type { ObjectTable } from "@/cluster/session/demonstration/activity";
import type { Locale } from "@/lib/i18n/locales";
import styles from "./demonstration.module.css";
import { Pane } from "./pane";
import { demonstrationWords } from "./words";

interface Props {
  readonly tables: readonly ObjectTable[];
  readonly locale: Locale;
}

export function ObjectTables({ tables, locale }: Props): ReactNode {
  const words = demonstrationWords[locale];
  return (
    <Pane title={words.objects}>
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
                  <td key={index}>{cell.replaceAll(",", ", ")}</td>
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
