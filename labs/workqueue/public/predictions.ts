export { observeQueue } from "../observe";
