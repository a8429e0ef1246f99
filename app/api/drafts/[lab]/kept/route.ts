import * as z from "zod";
import { countHere, limits } from "@/lib/auth";
import { database } from "@/lib/db";
import { filesSchema, keepDraft, listKept } from "@/lib/progress";
import { mutation, json, query } from "@/lib/site/json-route";
import { requireDraftId } from "@/lib/site/require-lab";
import { browserOf } from "../../browser-of";

/** Lists the stored copies of the lab's earlier drafts, newest first. */
export const GET = query(async ({ viewer, param }) => {
  return { kept: await listKept(database(), viewer, param("lab")) };
});

const copySchema = z.object({
  files: filesSchema,
  why: z.enum(["edit", "reset", "conflict", "merge", "restore"]),
  device: z.string().min(1).max(64),
});

/** Keeps a copy of a text that is about to be replaced. */
export const POST = mutation(copySchema, async ({ viewer, request, body, param }) => {
  const lab = await requireDraftId(param("lab"), viewer);
  countHere(limits.draft, viewer.id);
  await keepDraft(database(), viewer, { lab, ...body, browser: browserOf(request) });
  return json({}, 201);
});
