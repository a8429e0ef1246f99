import * as z from "zod";
import type { Scope } from "./access";
import { assign, extend, termsSchema, unassign, updateAssignment } from "./assignments/assignments";
import { addComment, commentSchema, deleteComment, markCommentsRead } from "./attempts/attempts";
import {
  adoptClass,
  classSchema,
  deleteClass,
  replaceCode,
  setArchived,
  updateClass,
} from "./classes";
import { adjust, excuseSchema, overrideSchema, undoAdjustment } from "./gradebook/adjustments";
import { disconnectCourse } from "./lti/courses";
import { sendGradesNow } from "./lti/grades";
import { importMembers } from "./lti/members";
import {
  inviteMember,
  leaveClass,
  personSchema,
  removeMember,
  updateMember,
} from "./members/members";
import { regrade } from "./assignments/regrade";
import { importRoster, previewRoster, rosterSchema } from "./roster/import";

function action<Input, Output>(
  schema: z.ZodType<Input>,
  run: (scope: Scope, input: Input) => Promise<Output>,
) {
  return async (scope: Scope, body: unknown) => run(scope, schema.parse(body));
}

const text = z.string().max(200);
const nothing = z.object({});

/** Every change to a class, by its name in `POST /api/classes/<id>/<action>`. Each checks access itself. */
export const actions = {
  update: action(classSchema, updateClass),
  "replace-code": action(nothing, replaceCode),
  archive: action(z.object({ archived: z.boolean() }), setArchived),
  delete: action(nothing, deleteClass),
  adopt: action(nothing, adoptClass),
  leave: action(nothing, leaveClass),
  invite: action(personSchema.extend({ role: z.enum(["student", "instructor"]) }), inviteMember),
  "update-member": action(personSchema.extend({ memberId: text }), updateMember),
  "remove-member": action(z.object({ memberId: text }), removeMember),
  "preview-roster": action(rosterSchema, previewRoster),
  "import-roster": action(rosterSchema, importRoster),
  assign: action(termsSchema.extend({ item: text, section: text.default("") }), assign),
  "update-assignment": action(termsSchema.extend({ assignmentId: text }), updateAssignment),
  unassign: action(z.object({ assignmentId: text }), unassign),
  extend: action(z.object({ assignmentId: text, memberId: text, due: text }), extend),
  override: action(overrideSchema, adjust),
  excuse: action(excuseSchema, adjust),
  "undo-adjustment": action(z.object({ adjustmentId: text }), undoAdjustment),
  regrade: action(z.object({ assignmentId: text }), regrade),
  comment: action(commentSchema, addComment),
  "delete-comment": action(z.object({ commentId: text }), deleteComment),
  "read-comments": action(z.object({ attemptId: text }), markCommentsRead),
  "lms-roster": action(nothing, importMembers),
  "lms-grades": action(nothing, sendGradesNow),
  "lms-disconnect": action(nothing, disconnectCourse),
};

export type ActionName = keyof typeof actions;

export const isAction = (name: string): name is ActionName => Object.hasOwn(actions, name);
