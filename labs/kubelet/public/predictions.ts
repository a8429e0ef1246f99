export { containersOf, podOf } from "../behaviours/node";
export { HandNode } from "../scenes/shared/hand-node";
