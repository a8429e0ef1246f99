export { type ClassChange, listChanges, listScoreChanges, type RecordedScore } from "./list";
export { takesReason } from "../actions/define";
