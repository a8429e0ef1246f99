import { listMemberships } from "@/lib/classes/members/classes";
import { commentPath } from "@/lib/classes/reports/threads";
import { listUnread } from "@/lib/classes/reports/unread";
import { classSite } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";

/** Pages are the same for everyone, so their header asks here. */
export const GET = query(async ({ viewer }) => {
  const site = await classSite();
  const comments = await listUnread(site, viewer, await listMemberships(site.db, viewer));
  const [first] = comments;
  if (!first) return {};
  const path = `/classes/${first.classId}${commentPath(first)}#${first.id}`;
  return { unread: { count: comments.length, path } };
});
