// Courses for release 0.3 import this module as `@/labs/cluster/figure`.
export * from "../stress-tests/informer-figure";
export { sceneProcesses } from "./missed-deletions";
