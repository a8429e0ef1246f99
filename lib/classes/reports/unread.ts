import type { Viewer } from "@/lib/auth/viewer";
import { type ClassSite, isStaff, type Membership } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { unreadBy } from "../model/unread-comments";
import { type Comment, loadComments } from "./threads";

export interface UnreadComment extends Comment {
  readonly classId: string;
  readonly isForStaff: boolean;
}

/**
 * The comments that the viewer can open and has not read, oldest first in each class.
 * @param entries the viewer's own
 */
export async function listUnread(
  site: ClassSite,
  viewer: Viewer,
  entries: readonly Membership[],
): Promise<UnreadComment[]> {
  const unread: UnreadComment[] = [];
  for (const entry of entries.filter((each) => !each.class.archivedAt)) {
    const { classId } = entry;
    // Every page asks, and usually there is none.
    const where = unreadBy(entry);
    if (!(await site.db.lineComment.findFirst({ where, select: { id: true } }))) continue;

    const isForStaff = isStaff(entry);
    const assignments = await loadAssignments(site, classId);
    const filter = { isUnread: true, memberIds: isForStaff ? undefined : [entry.id] } as const;
    for (const comment of await loadComments({ ...site, viewer, classId }, assignments, filter)) {
      const isForViewer = comment.isByStudent === isForStaff && !comment.member.leftAt;
      if (isForViewer) unread.push({ ...comment, classId, isForStaff });
    }
  }
  return unread;
}
