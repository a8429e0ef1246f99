"use client";

import type { Status } from "@/lib/classes/gradebook/result";
import { Link } from "@/lib/ui/primitives/link";

export type Cell = readonly [status: Status, label: string, detail: string, attemptId: string];

/** A client component only so that thousands of cells travel as short tuples, not as element trees. */
export function Cells({ base, cells }: { base: string; cells: readonly (Cell | null)[] }) {
  return cells.map((cell, index) => {
    if (!cell) return <td key={index}>–</td>;
    const [status, label, detail, attemptId] = cell;
    return (
      <td key={index} data-status={status}>
        {attemptId ? (
          <Link href={`${base}/attempts/${attemptId}`}>
            {label}
            <small>{detail}</small>
          </Link>
        ) : (
          label
        )}
      </td>
    );
  });
}
