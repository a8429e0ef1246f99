/** What people have done, on the server. Every function takes the viewer and reaches nobody else's data. The browser's side is ./client. */
export { browserName } from "./browser-name";
export {
  getDraft,
  keepDraft,
  lineageSchema,
  listDrafts,
  listKept,
  restoreSubmission,
  saveDraft,
} from "./drafts";
export { exportAccount, siteNumbers } from "./export";
export { filesSchema } from "./files";
export { listGradeEvidence } from "./grade-evidence";
export { getPasses, getProgress } from "./lessons";
export { mergeProgress, mergeSchema } from "./merge";
export { type GradingQueue, startGradingQueue } from "./queue";
export { regradeTimeouts } from "./regrade-timeouts";
export { getDailyReviews, dailyReviewTime } from "./daily-reviews";
export {
  getResult,
  getSubmission,
  listDivergences,
  listSubmissions,
  submit,
  type SubmissionDetail,
  type SubmissionResult,
} from "./submissions";
