import type { CatalogLab } from "@/lib/classes/model/catalog";
import type { AttemptDetail } from "@/lib/classes/reports/attempts";
import { CodeFile } from "../../../_parts/code-file";
import { CommentNote, readersText } from "../../../_parts/comments";
import type { ClassPage } from "../../../_parts/open-page";

interface Props {
  page: ClassPage;
  detail: AttemptDetail;
}

/** The id of the line in which the first failure was thrown. */
export const failedLineId = "failed-line";

/** The student's files with their comments. The file of the first failure is open, and comes first. */
export function Files({ page, lab, detail }: Props & { lab?: CatalogLab }) {
  const { files, attempt, report } = detail;
  const paths = [
    ...new Set([...(lab?.files.map(({ path }) => path) ?? []), ...Object.keys(files)]),
  ].filter((path) => path in files && !lab?.files.find((file) => file.path === path)?.readonly);
  const failed = report.tests.find(({ id }) => id === attempt.blocker);
  const at = failed?.failure?.at;
  const relevant =
    paths.find((path) => path === at?.file) ??
    lab?.files.find((file) => failed && file.stage === failed.group)?.path ??
    paths[0];
  const relevantFirst = paths.toSorted((a, b) => Number(b === relevant) - Number(a === relevant));
  return relevantFirst.map((path) => {
    const comments = detail.comments.filter(({ file }) => file === path);
    const notes = comments.map((comment) => ({
      line: comment.line,
      content: (
        <CommentNote
          key={comment.id}
          page={page}
          comment={comment}
          endsThread={comment === comments.findLast(({ line }) => line === comment.line)}
        />
      ),
    }));
    const form = {
      ...page.action("comment", { attemptId: attempt.id, file: path }),
      words: page.t.attempt.form,
      description: readersText(page),
    };
    return (
      <CodeFile
        key={path}
        path={path}
        text={files[path] ?? ""}
        open={path === relevant || notes.length > 0}
        marked={at?.file === path ? [at.line] : undefined}
        markId={failedLineId}
        notes={notes}
        commenting={page.me.class.archivedAt ? undefined : form}
      />
    );
  });
}
