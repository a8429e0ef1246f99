import type { CatalogLab } from "@/lib/classes/model/catalog";
import type { AttemptReview } from "@/lib/classes/reports/attempt-review";
import type { AttemptDetail } from "@/lib/classes/reports/attempts";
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

/** The student's files with their comments. The files to review are open, and come first. */
export function Files({ page, lab, detail, review }: Props) {
  const { files, attempt } = detail;
  const { at } = review;
  const labPaths = lab?.files.map(({ path }) => path) ?? [];
  const isGiven = (path: string) => lab?.files.find((file) => file.path === path)?.readonly;
  const paths = [...new Set([...review.paths, ...labPaths, ...Object.keys(files)])];
  const relevantFirst = paths.filter((path) => path in files && !isGiven(path));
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
        open={review.paths.includes(path) || notes.length > 0}
        marked={at?.file === path ? [at.line] : undefined}
        markId={failedLineId}
        notes={notes}
        commenting={page.me.class.archivedAt ? undefined : form}
      />
    );
  });
}
