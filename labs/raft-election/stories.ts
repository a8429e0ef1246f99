/** The events that each broken rule of Raft is about. All of this runs only after a failure. */
import type { Text } from "@/lib/contract/text";
import type { StoryEvent, TraceEvent } from "@/lib/sim";
import type { RaftRole } from "@reconcile/api";
import type { LogEnd } from "./referee";

type Events = readonly TraceEvent[];

/** A line that always has an event of the trace. */
type Line = TraceEvent & { readonly text: Text };

interface State {
  readonly role?: RaftRole;
  readonly term?: number;
  readonly votedFor?: string | null;
}

interface Message {
  readonly type?: string;
  readonly term?: number;
  readonly voteGranted?: boolean;
}

/** The detail of a sending or of a delivery. */
interface Transfer {
  readonly from?: string;
  readonly to?: string;
  readonly message?: Message;
}

/** How many lines may come before the one that breaks the rule. */
const room = 6;

const chineseRoles = { follower: "Follower", candidate: "Candidate", leader: "Leader" };

/** A server's two votes in one term, and what happened to it between them. */
export function tellTwoVotes(events: Events, voter: string, term: number): StoryEvent[] {
  const votes = listSends(events, voter).filter((send) => voteIn(send, term) !== undefined);
  const [first] = votes;
  const second = first && votes.find((send) => voteIn(send, term) !== voteIn(first, term));
  if (!first || !second) return [];

  const confirmsVote = ({ kind, cause, detail }: TraceEvent): boolean =>
    kind === "state" && cause === first.cause && (detail as State).votedFor === voteIn(first, term);
  const between = listChanges(events, voter).filter(
    (change) => change.id > first.id && change.id < second.cause && !confirmsVote(change),
  );
  return [tellVote(events, first), ...between.slice(-room), tellVote(events, second)];
}

/** A server's last message in its higher term, and the next one in a lower term. */
export function tellFallenTerm(events: Events, server: string): StoryEvent[] {
  const sends = listSends(events, server);
  const termOf = (send: TraceEvent): number => messageOf(send).term ?? NaN;
  const fall = sends.findIndex((send, i) => i > 0 && termOf(send) < termOf(sends[i - 1]!));
  if (fall < 0) return [];

  const higher = sends[fall - 1]!;
  const lower = sends[fall]!;
  const between = listChanges(events, server).filter(({ id }) => id > higher.id && id < lower.id);
  const tellSend = (send: TraceEvent): Line => {
    const { en, zh } = nameMessage(messageOf(send));
    const { to } = send.detail as Transfer;
    return {
      ...send,
      text: { en: `${server} sends ${en} to ${to}`, zh: `${server} 向 ${to} 发送${zh}` },
    };
  };
  return [tellSend(higher), ...between.slice(-room), tellSend(lower)];
}

/** How a server came to act as leader: its changes of role, and the responses that it received. */
export function tellElection(events: Events, leader: string, term: number): StoryEvent[] {
  const leading = tellLeading(events, leader, term);
  if (!leading) return [];

  const earlier = events.slice(0, leading.id);
  const changes = listChanges(earlier, leader);
  const responses = listResponses(earlier, leader);
  const counted = responses.filter(({ id }) => id > (changes.at(-1)?.id ?? 0));
  // Without a response since its last change, only older votes and roles explain what it does.
  const older = responses.filter((each) => messageOf(each).voteGranted && !each.isRepeated);
  const steps =
    counted.length > 0
      ? [...changes.slice(-1), ...counted.slice(1 - room)]
      : [...changes.slice(-3), ...older.slice(-2)];
  return [...steps.sort((a, b) => a.id - b.id), leading];
}

/** The first leader of a term, and the election of the second. */
export function tellTwoLeaders(
  events: Events,
  first: string,
  second: string,
  term: number,
): StoryEvent[] {
  const earlier = tellLeading(events, first, term);
  const election = tellElection(events, second, term);
  if (!earlier || election.length === 0) return [];
  return [earlier, ...election.slice(-room)].sort((a, b) => a.time - b.time);
}

/** The votes for a leader, each with the end of the voter's log. */
export function tellOutdatedLeader(
  events: Events,
  leader: string,
  term: number,
  logs: ReadonlyMap<string, LogEnd>,
): StoryEvent[] {
  const leading = tellLeading(events, leader, term);
  if (!leading) return [];

  const votes = [...logs].flatMap(([voter, { lastIndex, lastTerm }]): Line[] => {
    const vote = listSends(events, voter).find((send) => voteIn(send, term) === leader);
    if (!vote) return [];
    const { en, zh } = tellVote(events, vote).text;
    const text = {
      en: `${en}. Its last entry is ${lastIndex}, from term ${lastTerm}`,
      zh: `${zh}。它的日志止于第 ${lastIndex} 条（任期 ${lastTerm}）`,
    };
    return [{ ...vote, text }];
  });
  return [...votes.sort((a, b) => a.id - b.id), leading];
}

function tellLeading(events: Events, leader: string, term: number): Line | undefined {
  const send = listSends(events, leader).find(
    (each) => messageOf(each).type === "AppendEntries" && messageOf(each).term === term,
  );
  if (!send) return undefined;

  const before = events.findLast(
    ({ id, kind, process }) => id < send.id && kind === "state" && process === leader,
  );
  const isSudden = (before?.detail as State | undefined)?.term !== term;
  const text = {
    en: `${leader} ${isSudden ? `enters term ${term}, and at once ` : ""}acts as leader: it sends a heartbeat for term ${term}`,
    zh: `${leader} ${isSudden ? `刚进入任期 ${term}，就` : ""}以 Leader 的身份发出任期 ${term} 的心跳`,
  };
  return { ...send, text };
}

function tellVote(events: Events, send: TraceEvent): Line {
  const { process: voter } = send;
  const { type, term } = messageOf(send);
  if (type === "RequestVote") {
    const text = {
      en: `${voter} starts an election in term ${term}, and so votes for itself`,
      zh: `${voter} 在任期 ${term} 发起选举，也就是投票给自己`,
    };
    return { ...send, text };
  }

  const { to } = send.detail as Transfer;
  const request = events[send.cause];
  const asked = request?.kind === "deliver" ? messageOf(request).term : term;
  const text = {
    en: `${voter} votes for ${to} in term ${term}${asked === term ? "" : `. The request was for term ${asked}`}`,
    zh: `${voter} 在任期 ${term} 投票给 ${to}${asked === term ? "" : `，而对方请求的是任期 ${asked}`}`,
  };
  return { ...send, text };
}

/** The votes and refusals that a server receives. */
function listResponses(
  events: Events,
  server: string,
): (Line & { readonly isRepeated: boolean })[] {
  const seen = new Set<string>();
  return events
    .filter((event) => event.process === server && isResponse(event))
    .map((event) => {
      const { from } = event.detail as Transfer;
      const key = JSON.stringify([from, nameMessage(messageOf(event))]);
      const isRepeated = seen.has(key);
      seen.add(key);

      const { en, zh } = nameMessage(messageOf(event));
      const text = {
        en: `${server} receives ${en} from ${from}${isRepeated ? " again" : ""}`,
        zh: `${server} ${isRepeated ? "再次" : ""}收到 ${from} 发来的${zh}`,
      };
      return { ...event, text, isRepeated };
    });
}

/** A server's restarts, and its changes of role, term or vote. */
function listChanges(events: Events, server: string): Line[] {
  const changes: Line[] = [];
  let restart: TraceEvent | undefined;
  let before: string | undefined;

  for (const event of events.filter(({ process }) => process === server)) {
    if (event.kind === "restart") restart = event;
    if (event.kind !== "state") continue;

    const state = nameState(server, event.detail as State);
    if (!state) continue;
    if (restart) {
      const text = {
        en: `${server} restarts as ${state.en}`,
        zh: `${server} 重启，此时是${state.zh}`,
      };
      changes.push({ ...restart, text });
    } else if (before !== undefined && before !== state.en) {
      changes.push(tellChange(server, state, event, events[event.cause]));
    }
    restart = undefined;
    before = state.en;
  }
  return changes;
}

/** A state is recorded after the step's messages, so a change that a request causes is told at that request. */
function tellChange(
  server: string,
  state: Text,
  event: TraceEvent,
  cause: TraceEvent | undefined,
): Line {
  // A response has a line of its own.
  if (cause?.kind !== "deliver" || isResponse(cause)) {
    const text = { en: `${server} is now ${state.en}`, zh: `${server} 现在是${state.zh}` };
    return { ...event, text };
  }

  const { from } = cause.detail as Transfer;
  const { en, zh } = nameMessage(messageOf(cause));
  const text = {
    en: `${server} receives ${en} from ${from}, and is now ${state.en}`,
    zh: `${server} 收到 ${from} 发来的${zh}，现在是${state.zh}`,
  };
  return { ...cause, text };
}

function nameState(server: string, { role, term, votedFor }: State): Text | undefined {
  if (!role) return undefined;
  const en = `${role === "leader" ? "the" : "a"} ${role} in term ${term}`;
  const zh = `任期 ${term} 的 ${chineseRoles[role]}`;
  if (!votedFor) return { en: `${en}, with no vote cast`, zh: `${zh}，没有投票记录` };
  if (role !== "follower") return { en, zh };
  if (votedFor === server)
    return { en: `${en}, with its vote for itself`, zh: `${zh}，选票投给了自己` };
  return { en: `${en}, with its vote for ${votedFor}`, zh: `${zh}，选票投给了 ${votedFor}` };
}

function nameMessage({ type, term, voteGranted }: Message): Text {
  switch (type) {
    case "RequestVote":
      return { en: `a vote request for term ${term}`, zh: `任期 ${term} 的投票请求` };
    case "RequestVoteResponse":
      return voteGranted
        ? { en: `a vote for term ${term}`, zh: `任期 ${term} 的选票` }
        : { en: `a refusal for term ${term}`, zh: `任期 ${term} 的拒绝` };
    case "AppendEntries":
      return { en: `a heartbeat for term ${term}`, zh: `任期 ${term} 的心跳` };
    default:
      return { en: `a response for term ${term}`, zh: `任期 ${term} 的响应` };
  }
}

/** The candidate that a message votes for in this term, if it is a vote. */
function voteIn(send: TraceEvent, term: number): string | undefined {
  const message = messageOf(send);
  if (message.term !== term) return undefined;
  if (message.type === "RequestVote") return send.process;
  const isVote = message.type === "RequestVoteResponse" && message.voteGranted === true;
  return isVote ? (send.detail as Transfer).to : undefined;
}

function listSends(events: Events, server: string): Events {
  return events.filter(({ kind, process }) => kind === "send" && process === server);
}

function isResponse(event: TraceEvent): boolean {
  return event.kind === "deliver" && messageOf(event).type === "RequestVoteResponse";
}

function messageOf({ detail }: TraceEvent): Message {
  return (detail as Transfer).message ?? {};
}
