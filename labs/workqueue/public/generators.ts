export { observeQueue } from "../observe";
export { CleanAtDone, CleanAtGet } from "../scenes/shared/one-set";
