import type { ReactNode } from "react";
import { listChanges } from "@/lib/classes/history/list";
import shared from "../../../_parts/classes.module.css";
import { HistoryTable } from "../../../_parts/history";
import { paginate } from "../../../_parts/pager";
import { examPath, type ExamProps } from "./frame";

/** The staff's changes to this exam. They are folded, because students in the room may see this page. */
export async function ExamHistory({ page, exam }: ExamProps): Promise<ReactNode> {
  const { t, query } = page;
  const changes = await listChanges(page.scope, { examId: exam.id });
  if (changes.length === 0) return null;
  const list = { param: "history", label: `${t.table.pages} · ${t.nav.history}` };
  const { rows, pager } = paginate(page, examPath({ page, exam }), changes, list);
  return (
    <details open={list.param in query} className={shared.block}>
      <summary>{`${t.nav.history} · ${changes.length}`}</summary>
      <HistoryTable page={page} changes={rows} />
      {pager}
    </details>
  );
}
