/** When students may open a lab's reference solution. */
export const referencePolicies = ["always", "after-pass", "never"] as const;
export type ReferencePolicy = (typeof referencePolicies)[number];

export interface SitePolicy {
  readonly references: ReferencePolicy;
  /** The authors' own labs, which keep their solutions unless the host or the course has chosen a policy. */
  readonly heldLabs: ReadonlySet<string>;
}

/** Whether no student can ever open a lab's reference. A lab that the course leaves out cannot be passed. */
export function isNeverShown(policy: ReferencePolicy, isInCourse: boolean): boolean {
  return policy === "never" || (policy === "after-pass" && !isInCourse);
}
