import type { ReactNode } from "react";
import type { CatalogLab } from "@/lib/classes/model/catalog";
import type { AttemptReview } from "@/lib/classes/reports/attempt-review";
import type { AttemptDetail } from "@/lib/classes/reports/attempts";
import { findOwnLines, loadStarters } from "@/lib/classes/reports/own-lines";
import { groupIntoThreads } from "@/lib/classes/reports/threads";
import { CodeFile } from "../../../_parts/code-file";
import { CommentNote, readersText } from "../../../_parts/comments";
import type { ClassPage } from "../../../_parts/open-page";

interface Props {
  page: ClassPage;
  lab: CatalogLab | undefined;
  detail: AttemptDetail;
  review: AttemptReview;
}

/** The id of the line in which the first failure was thrown. */
export const failedLineId = "failed-line";

/** The student's files with their comments. The files to review come first. */
export async function Files({ page, lab, detail, review }: Props): Promise<ReactNode> {
  const { files, attempt } = detail;
  const { at } = review;
  const { attempt: t } = page.t;
  const labPaths = lab?.files.map(({ path }) => path) ?? [];
  const isGiven = (path: string) => lab?.files.find((file) => file.path === path)?.readonly;
  const paths = [...new Set([...review.paths, ...labPaths, ...Object.keys(files)])];
  const starters = await loadStarters(page.scope, detail);
  const shown = paths
    .filter((path) => path in files && !isGiven(path))
    .map((path) => ({ path, ...findOwnLines(path, files[path]!, starters) }));
  const edited = shown.filter(({ lines }) => lines.length > 0).map(({ path }) => path);
  const openPaths = chooseOpenFiles(review, edited);

  return shown.map(({ path, lines, isStarterKnown }) => {
    const comments = detail.comments.filter(({ file }) => file === path);
    const threads = groupIntoThreads(comments);
    const notes = comments.map((comment) => ({
      line: comment.line,
      content: (
        <CommentNote
          key={comment.id}
          page={page}
          comment={comment}
          endedThread={threads.find(({ last }) => last === comment)}
        />
      ),
    }));

    const form = {
      ...page.action("comment", { attemptId: attempt.id, file: path }),
      label: t.form.onLine,
      hint: `${readersText(page)} ${t.form.codeHint}`,
      submit: t.form.send,
    };

    return (
      <CodeFile
        key={path}
        path={path}
        text={files[path]!}
        open={openPaths.includes(path) || notes.length > 0}
        marked={at?.file === path ? [at.line] : undefined}
        markId={failedLineId}
        own={{
          lines,
          summary: t.ownCount(lines.length),
          warning: isStarterKnown ? undefined : t.unknownStarter,
          words: t.own,
        }}
        notes={notes}
        commenting={page.me.class.archivedAt ? undefined : form}
      />
    );
  });
}

/**
 * The files to review are open if they have the student's code or the failed line. If none has, the
 * student's other work is open instead.
 */
function chooseOpenFiles(
  { paths, at }: AttemptReview,
  edited: readonly string[],
): readonly string[] {
  const relevant = paths.filter((path) => edited.includes(path) || path === at?.file);
  if (relevant.length > 0) return relevant;
  return edited.length > 0 ? edited : paths.slice(0, 1);
}
