import * as z from "zod";
import { recordAbsences } from "../course/published";
import { reasonSchema } from "../history/exam-entries";
import { courseChoice, disconnectCourse } from "../lti/connections";
import { sendGradesNow } from "../lti/grades";
import { importMembers } from "../lti/roster";
import { adoptClass, classSchema } from "../members/classes";
import { roles, type Scope } from "../model/access";
import { termsSchema } from "../model/terms";
import { adjust, excuseSchema, overrideSchema, undoAdjustment } from "./adjustments";
import { adoptLab, adoptSchema, keepStages } from "./adopt";
import { archiveSchema, setArchived } from "./archive";
import {
  assign,
  assignMany,
  assignSchema,
  previewAssignments,
  previewSchema,
  unassign,
  updateAssignment,
} from "./assignments";
import { categoriesSchema, setCategories } from "./categories";
import { deleteClass, replaceCode, updateClass } from "./class-settings";
import {
  addComment,
  commentSchema,
  deleteComment,
  markCommentsRead,
  readSchema,
  reply,
  replySchema,
} from "./comments";
import { copyClass, copySchema } from "./copy";
import { correctEntry, correctionSchema } from "./corrections";
import { type Action, withHistory } from "./define";
import {
  dropTask,
  dropTaskSchema,
  examIdSchema,
  examSchema,
  replaceRoomCode,
  saveExam,
  setSolutionPolicy,
  solutionsSchema,
} from "./exams";
import { extend, extendMany, extendManySchema } from "./extensions";
import { extraTimeSchema, giveExtraTime } from "./extra-time";
import { acceptLine, acceptLineSchema } from "./line-review";
import { addColumn, addColumnSchema, updateColumn, updateColumnSchema } from "./manual-columns";
import { importMarks, importMarksSchema, previewMarks, scoreFileSchema } from "./mark-import";
import { markSchema, markStudent } from "./marks";
import {
  inviteMember,
  leaveClass,
  personSchema,
  reinstate,
  removeMember,
  updateMember,
} from "./members";
import { regrade } from "./regrade";
import { importRoster, previewRoster, rosterSchema } from "./roster-import";
import {
  acceptAllLateWork,
  acceptLateWork,
  lateWorkSchema,
  makeUpSchema,
  scheduleMakeUp,
  setTaskScore,
  sittingKeySchema,
  taskScoreSchema,
} from "./sittings";
import { verifyAgain } from "./verify-again";

function action<Input, Output>(
  schema: z.ZodType<Input>,
  run: (scope: Scope, input: Input) => Promise<Output>,
): Action<Output> {
  const parseAndRun = async (scope: Scope, body: unknown) => run(scope, schema.parse(body));
  return Object.assign(parseAndRun, { schema });
}

/** An action that can affect existing scores. With `askFirst: true`, it is refused if it would. */
function changeOfTerms<Input, Output>(
  schema: z.ZodType<Input>,
  run: (scope: Scope, input: Input) => Promise<Output>,
): Action<Output> {
  return Object.assign(action(schema, run), { hasSideEffects: true });
}

/** An action after which an exam that has lost its missions or questions may be able to start again. */
function changeOfPools<Input, Output>(run: (scope: Scope, input: Input) => Promise<Output>) {
  return async (scope: Scope, input: Input): Promise<Output> => {
    const output = await run(scope, input);
    await recordAbsences(scope, scope.classId);
    return output;
  };
}

const text = z.string().max(200);
const nothing = z.object({});

const byName = {
  update: action(classSchema, updateClass),
  "replace-code": action(nothing, replaceCode),
  archive: action(archiveSchema, setArchived),
  delete: action(nothing, deleteClass),
  copy: action(copySchema, copyClass),
  adopt: action(nothing, adoptClass),
  leave: action(nothing, leaveClass),
  invite: action(personSchema.extend({ role: z.enum(roles) }), inviteMember),
  "update-member": action(personSchema.extend({ memberId: text }), updateMember),
  "remove-member": action(z.object({ memberId: text }), removeMember),
  reinstate: action(z.object({ memberId: text }), reinstate),
  "preview-roster": action(rosterSchema, previewRoster),
  "import-roster": action(rosterSchema.extend(reasonSchema.shape), importRoster),
  "preview-assignments": action(previewSchema, previewAssignments),
  assign: action(assignSchema, assign),
  "assign-many": action(z.object({ assignments: z.array(assignSchema).max(1000) }), assignMany),
  "update-assignment": changeOfTerms(termsSchema.extend({ assignmentId: text }), updateAssignment),
  "adopt-lab": action(adoptSchema, adoptLab),
  "keep-stages": action(z.object({ assignmentId: text }), keepStages),
  unassign: action(z.object({ assignmentId: text, allSections: z.boolean().optional() }), unassign),
  extend: changeOfTerms(z.object({ assignmentId: text, memberId: text, due: text }), extend),
  "extend-many": changeOfTerms(extendManySchema, extendMany),
  "extra-time": changeOfTerms(extraTimeSchema, giveExtraTime),
  "save-exam": changeOfTerms(examSchema, changeOfPools(saveExam)),
  "drop-task": action(dropTaskSchema, changeOfPools(dropTask)),
  "correct-entry": changeOfTerms(correctionSchema, correctEntry),
  "exam-solutions": changeOfTerms(solutionsSchema, setSolutionPolicy),
  "new-room-code": action(examIdSchema, replaceRoomCode),
  "make-up": changeOfTerms(makeUpSchema, scheduleMakeUp),
  "accept-late-work": action(sittingKeySchema, acceptLateWork),
  "accept-all-late-work": action(lateWorkSchema, acceptAllLateWork),
  "accept-line": action(acceptLineSchema, acceptLine),
  "task-score": action(taskScoreSchema, setTaskScore),
  override: action(overrideSchema, adjust),
  excuse: action(excuseSchema, adjust),
  "undo-adjustment": action(z.object({ adjustmentId: text }), undoAdjustment),
  "add-column": action(addColumnSchema, addColumn),
  "update-column": changeOfTerms(updateColumnSchema, updateColumn),
  mark: action(markSchema, markStudent),
  "preview-marks": action(scoreFileSchema, previewMarks),
  "import-marks": action(importMarksSchema, importMarks),
  "set-categories": action(categoriesSchema, setCategories),
  regrade: action(reasonSchema.extend({ assignmentId: text }), regrade),
  "verify-again": action(reasonSchema.extend({ runId: text }), verifyAgain),
  comment: action(commentSchema, addComment),
  reply: action(replySchema, reply),
  "delete-comment": action(z.object({ commentId: text }), deleteComment),
  "read-comments": action(readSchema, markCommentsRead),
  "lms-roster": action(courseChoice, importMembers),
  "lms-grades": action(courseChoice, sendGradesNow),
  "lms-disconnect": action(courseChoice, disconnectCourse),
};

/** Every change to a class, by its name in `POST /api/classes/<id>/<action>`. Each checks access itself. */
export const actions = withHistory(byName);

export type ActionName = keyof typeof actions;

export const isAction = (name: string): name is ActionName => Object.hasOwn(actions, name);
