// Courses for release 0.3 import this module as `@/labs/capstone/live/protocol`.
export * from "../session/worker/protocol";
export { type BootConfig as Scene } from "../session/worker/protocol";
