// Courses for release 0.4 import this module as `@/labs/kubelet/scene`.
export * from "@/labs/kubelet/scenario";
export { startScenario as startScene } from "@/labs/kubelet/scenario";
