/** A voting member of an etcd cluster. */
export interface EtcdMember {
  readonly name: string;
  /** Whether the other members can reach it. */
  readonly connected: boolean;
}

/** The number of members that must agree on a write. */
export function quorum(members: number): number {
  throw new Error("not written yet: quorum");
}

/** The number of members that can fail without losing quorum. */
export function failureTolerance(members: number): number {
  throw new Error("not written yet: failureTolerance");
}

/** Whether the member with this name may be removed now. */
export function mayRemoveMember(members: readonly EtcdMember[], name: string): boolean {
  throw new Error("not written yet: mayRemoveMember");
}

/** Whether a new member may be added now. */
export function mayAddMember(members: readonly EtcdMember[]): boolean {
  throw new Error("not written yet: mayAddMember");
}
