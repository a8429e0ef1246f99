export { JobStore, newJob, newPod } from "../play/store";
export { default as lostNode } from "../scenes/lost-node";
