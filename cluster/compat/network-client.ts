// Courses for release 0.3 import this module as `@/labs/world/network/client`.
export * from "@/cluster/basics/protocols/client";
export * from "@/cluster/kubernetes/node/pod-connector";
