/** When students may open a lab's reference solution. */
export const referencePolicies = ["always", "after-pass", "never"] as const;
export type ReferencePolicy = (typeof referencePolicies)[number];
