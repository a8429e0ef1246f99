export interface EtcdMember {
  readonly name: string;
  readonly connected: boolean;
}

export function quorum(members: number): number {
  return Math.ceil((members + 1) / 2);
}

export function failureTolerance(members: number): number {
  return Math.max(0, Math.ceil(members / 2) - 1);
}

export function mayRemoveMember(members: readonly EtcdMember[], name: string): boolean {
  const rest = members.filter((member) => member.name !== name);
  return rest.length < members.length && [members, rest].every(canWrite);
}

export function mayAddMember(members: readonly EtcdMember[]): boolean {
  return !members.some(({ connected }) => !connected);
}

function canWrite(members: readonly EtcdMember[]): boolean {
  return members.filter(({ connected }) => connected).length >= quorum(members.length);
}
