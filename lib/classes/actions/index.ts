/** The table of actions. ./define.ts explains their options. */
import * as z from "zod";
import { recordAbsences } from "../course/published";
import { reasonSchema } from "../history/entries";
import { courseChoice, disconnectCourse } from "../lti/connections";
import { replaceSchema, replaceTypedGrades, sendGradesNow } from "../lti/grades";
import { importMembers } from "../lti/roster";
import { adoptClass } from "../members/classes";
import { roles, type Scope } from "../model/access";
import { termsSchema } from "../model/terms-form";
import { freezeResults } from "../scoring/archived-results";
import { withExamSourcesChecked } from "../secrecy/source-conflicts";
import { addAdjustment, excuseSchema, overrideSchema, undoAdjustment } from "./adjustments";
import { adoptLab, adoptSchema, keepStages } from "./adopt";
import { archiveSchema, setArchived } from "./archive";
import { ask, askSchema } from "./ask";
import {
  assign,
  assignSchema,
  bySectionSchema,
  releaseSchema,
  releaseSolutions,
  unassign,
  updateAssignment,
} from "./assignments";
import { categoriesSchema, setCategories } from "./categories";
import { deleteClass, replaceCode, settingsSchema, updateClass } from "./class-settings";
import { addComment, commentSchema, deleteComment, markCommentsRead, readSchema } from "./comments";
import { copyClass, copySchema } from "./copy";
import { correctEntry, correctionSchema } from "./corrections";
import { type Action, defineAction } from "./define";
import {
  dropTask,
  dropTaskSchema,
  examIdSchema,
  replaceRoomCode,
  setSolutionPolicy,
  solutionsSchema,
} from "./exam-decisions";
import { examSchema, saveExam } from "./exams";
import { extend, extendMany, extendManySchema, extendSchema } from "./extensions";
import { extraTimeSchema, giveExtraTime } from "./extra-time";
import { assignmentForm } from "./forms/assignment";
import { columnForm } from "./forms/column";
import { examForm } from "./forms/exam";
import { memberForm } from "./forms/member";
import { repairForm } from "./forms/repair";
import { settingsForm } from "./forms/settings";
import { extraTimeForm, makeUpForm, taskScoreForm } from "./forms/sitting";
import { createAdjustmentForm, extensionForm } from "./forms/student-work";
import { weightsForm } from "./forms/weights";
import { acceptLine, acceptLineSchema } from "./line-review";
import { addColumn, addColumnSchema, updateColumn, updateColumnSchema } from "./manual-columns";
import {
  importMarks,
  importMarksSchema,
  previewMarks,
  scoreFileSchema,
  undoImport,
  undoImportSchema,
} from "./mark-import";
import { markSchema, markStudent } from "./marks";
import { confirmSchema, confirmStudents, undoMatch, undoMatchSchema } from "./matches";
import {
  inviteMember,
  leaveClass,
  personSchema,
  reinstate,
  removeMember,
  updateMember,
} from "./members";
import { addNote, deleteNote, noteSchema, updateNote, updateNoteSchema } from "./notes";
import { assignPlan, planSchema } from "./plan";
import {
  listSearchableQuestions,
  previewQuestion,
  questionPreviewSchema,
} from "./question-previews";
import { regrade } from "./regrade";
import { replaceGrades, replaceGradesSchema } from "./replace-grades";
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
import {
  answerSchema,
  answerTogether,
  claimSchema,
  claimThreads,
  closeThreads,
  reply,
  replySchema,
  threadsSchema,
} from "./threads";
import { verifyAgain } from "./verify-again";
import { withWholeClassCovered } from "./whole-class-work";

/**
 * Wraps an action that edits an exam's tasks. The edit can change whether the course has the
 * content that students need to start the exam. So the wrapper then updates the class's absences,
 * which are the periods in which an assignment cannot be done because its content is missing.
 */
function withAbsencesRecorded<Input, Output>(run: (scope: Scope, input: Input) => Promise<Output>) {
  return async (scope: Scope, input: Input): Promise<Output> => {
    const output = await run(scope, input);
    await recordAbsences(scope, scope.classId);
    return output;
  };
}

const text = z.string().max(200);
const nothing = z.object({});

/**
 * Every change to a class, by its name in `POST /api/classes/<id>/<action>`. Each checks access
 * itself.
 */
export const actions = {
  update: defineAction(settingsSchema, updateClass, {
    history: "update",
    form: settingsForm,
    canAskFirst: true,
  }),
  "replace-code": defineAction(nothing, replaceCode, { history: "none" }),
  archive: defineAction(archiveSchema, setArchived, {
    history: "archive",
    afterCommit: freezeResults,
  }),
  delete: defineAction(nothing, deleteClass, { history: "none" }),
  copy: defineAction(copySchema, copyClass, { history: "none" }),
  adopt: defineAction(nothing, adoptClass, { history: "none" }),
  leave: defineAction(nothing, leaveClass, { history: "none" }),

  invite: defineAction(personSchema.extend({ role: z.enum(roles) }), inviteMember, {
    history: "none",
  }),
  "update-member": defineAction(personSchema.extend({ memberId: text }), updateMember, {
    history: "update-member",
    form: memberForm,
  }),
  "remove-member": defineAction(z.object({ memberId: text }), removeMember, {
    history: "remove-member",
  }),
  reinstate: defineAction(z.object({ memberId: text }), reinstate, { history: "reinstate" }),
  "confirm-students": defineAction(confirmSchema, confirmStudents, {
    history: "own-entry-and-scores",
  }),
  "undo-match": defineAction(undoMatchSchema, undoMatch, { history: "own-entry-and-scores" }),
  "preview-roster": defineAction(rosterSchema, previewRoster, { history: "none" }),
  "import-roster": defineAction(rosterSchema.extend(reasonSchema.shape), importRoster, {
    history: "own-entry-and-scores",
  }),

  assign: defineAction(
    assignSchema.extend(bySectionSchema.shape),
    withExamSourcesChecked(withWholeClassCovered(assign)),
    {
      history: "assign",
      asksReason: false,
    },
  ),
  "assign-many": defineAction(
    planSchema,
    withExamSourcesChecked(withWholeClassCovered(assignPlan)),
    {
      history: "assign-many",
      asksReason: false,
    },
  ),
  "update-assignment": defineAction(
    termsSchema.extend({ assignmentId: text, ...bySectionSchema.shape }),
    withExamSourcesChecked(withWholeClassCovered(updateAssignment)),
    {
      history: "update-assignment",
      form: assignmentForm,
      canAskFirst: true,
    },
  ),
  release: defineAction(releaseSchema, releaseSolutions, {
    history: "own-entry-and-scores",
    asksReason: false,
  }),
  "adopt-lab": defineAction(adoptSchema, adoptLab, { history: "adopt-lab" }),
  "keep-stages": defineAction(z.object({ assignmentId: text }), keepStages, {
    history: "keep-stages",
  }),
  unassign: defineAction(
    bySectionSchema.extend({ assignmentId: text, allSections: z.boolean().optional() }),
    withWholeClassCovered(unassign),
    { history: "unassign" },
  ),
  extend: defineAction(extendSchema, extend, {
    history: "own-entry",
    form: extensionForm,
    canAskFirst: true,
  }),
  "extend-many": defineAction(extendManySchema, extendMany, {
    history: "own-entry",
    canAskFirst: true,
  }),
  "extra-time": defineAction(extraTimeSchema, giveExtraTime, {
    history: "own-entry",
    form: extraTimeForm,
    canAskFirst: true,
  }),

  "list-questions": defineAction(z.object({}), listSearchableQuestions, { history: "none" }),
  "preview-question": defineAction(questionPreviewSchema, previewQuestion, { history: "none" }),
  "save-exam": defineAction(
    examSchema,
    withAbsencesRecorded(withExamSourcesChecked(withWholeClassCovered(saveExam))),
    {
      history: "own-entry",
      form: examForm,
      asksReason: ({ examId }) => examId !== undefined,
      canAskFirst: true,
    },
  ),
  "drop-task": defineAction(dropTaskSchema, withAbsencesRecorded(dropTask), {
    history: "own-entry",
  }),
  "correct-entry": defineAction(correctionSchema, correctEntry, {
    history: "own-entry",
    form: repairForm,
    canAskFirst: true,
    isSlowToPrepare: true,
  }),
  "exam-solutions": defineAction(solutionsSchema, setSolutionPolicy, {
    history: "own-entry",
    canAskFirst: true,
  }),
  "new-room-code": defineAction(examIdSchema, replaceRoomCode, { history: "none" }),
  "make-up": defineAction(makeUpSchema, scheduleMakeUp, {
    history: "own-entry",
    form: makeUpForm,
    canAskFirst: true,
  }),
  "accept-late-work": defineAction(sittingKeySchema, acceptLateWork, { history: "own-entry" }),
  "accept-all-late-work": defineAction(lateWorkSchema, acceptAllLateWork, { history: "own-entry" }),
  "accept-line": defineAction(acceptLineSchema, acceptLine, { history: "own-entry" }),
  "task-score": defineAction(taskScoreSchema, setTaskScore, {
    history: "own-entry",
    form: taskScoreForm,
  }),

  override: defineAction(overrideSchema, addAdjustment, {
    history: "override",
    form: createAdjustmentForm(),
    asksReason: false,
  }),
  excuse: defineAction(excuseSchema, addAdjustment, {
    history: "excuse",
    form: createAdjustmentForm(),
    asksReason: false,
  }),
  "undo-adjustment": defineAction(z.object({ adjustmentId: text }), undoAdjustment, {
    history: "undo-adjustment",
    changesMarks: true,
  }),
  "add-column": defineAction(addColumnSchema, addColumn, {
    history: "add-column",
    asksReason: false,
  }),
  "update-column": defineAction(updateColumnSchema, updateColumn, {
    history: "update-column",
    form: columnForm,
    canAskFirst: true,
  }),
  mark: defineAction(markSchema, markStudent, {
    history: "mark",
    asksReason: false,
    changesMarks: true,
  }),
  "preview-marks": defineAction(scoreFileSchema, previewMarks, { history: "none" }),
  "import-marks": defineAction(importMarksSchema, importMarks, {
    history: "import-marks",
    isSlowToPrepare: true,
    changesMarks: true,
  }),
  "undo-import": defineAction(undoImportSchema, undoImport, {
    history: "undo-import",
    changesMarks: true,
  }),
  "set-categories": defineAction(categoriesSchema, setCategories, {
    history: "set-categories",
    form: weightsForm,
  }),

  regrade: defineAction(reasonSchema.extend({ assignmentId: text }), regrade, {
    history: "own-entry-and-scores",
  }),
  "replace-grades": defineAction(replaceGradesSchema, replaceGrades, {
    history: "own-entry-and-scores",
  }),
  "verify-again": defineAction(reasonSchema.extend({ runId: text }), verifyAgain, {
    history: "own-entry-and-scores",
  }),

  comment: defineAction(commentSchema, addComment, { history: "none" }),
  reply: defineAction(replySchema, reply, { history: "none" }),
  "delete-comment": defineAction(z.object({ commentId: text }), deleteComment, { history: "none" }),
  "read-comments": defineAction(readSchema, markCommentsRead, { history: "none" }),
  ask: defineAction(askSchema, ask, { history: "none" }),
  "answer-together": defineAction(answerSchema, answerTogether, { history: "none" }),
  claim: defineAction(claimSchema, claimThreads, { history: "none" }),
  close: defineAction(threadsSchema, closeThreads, { history: "none" }),
  "add-note": defineAction(noteSchema, addNote, { history: "none" }),
  "update-note": defineAction(updateNoteSchema, updateNote, { history: "none" }),
  "delete-note": defineAction(z.object({ noteId: text }), deleteNote, { history: "none" }),

  "lms-roster": defineAction(courseChoice, importMembers, { history: "none" }),
  "lms-grades": defineAction(courseChoice, sendGradesNow, { history: "none" }),
  "lms-replace": defineAction(replaceSchema, replaceTypedGrades, { history: "none" }),
  "lms-disconnect": defineAction(courseChoice, disconnectCourse, { history: "none" }),
} satisfies Record<string, Action>;

export type ActionName = keyof typeof actions;

export const isAction = (name: string): name is ActionName => Object.hasOwn(actions, name);
