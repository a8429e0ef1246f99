/** A voting member of an etcd cluster. */
export interface EtcdMember {
  readonly name: string;
  /** Whether the other members can reach it. */
  readonly connected: boolean;
}

/** The number of members that must agree on a write. */
export function quorum(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** The number of members that can fail without losing quorum. */
export function failureTolerance(members: number): number {
  return members - quorum(members);
}

/**
 * Whether the member with this name may be removed now (etcdserver/server.go, mayRemoveMember).
 * etcd can accept a removal while it has no quorum, and the request then waits for one. This
 * function refuses it.
 */
export function mayRemoveMember(members: readonly EtcdMember[], name: string): boolean {
  return hasQuorum(members) && hasQuorum(members.filter((member) => member.name !== name));
}

/**
 * Whether a new member may be added now (mayAddMember). It assumes that every member has been
 * started, so it checks only the connections.
 */
export function mayAddMember(members: readonly EtcdMember[]): boolean {
  return members.every(({ connected }) => connected);
}

function hasQuorum(members: readonly EtcdMember[]): boolean {
  return members.filter(({ connected }) => connected).length >= quorum(members.length);
}
