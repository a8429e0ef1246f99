import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import type { RaftRole } from "../../api";
import { serverState } from "./state";
import { strings } from "./words";

const en = {
  request: (term: number) => `a vote request for term ${term}`,
  vote: (term: number) => `a vote for term ${term}`,
  refusal: (term: number) => `a refusal for term ${term}`,
  heartbeat: (term: number) => `a heartbeat for term ${term}`,
  response: (term: number, isSuccess: boolean) =>
    `${isSuccess ? "an acknowledgment" : "a rejection"} for term ${term}`,
  becomes: (server: string, role: RaftRole, term: number) =>
    `${server} becomes ${role === "leader" ? "the" : "a"} ${role} in term ${term}`,
};

const zh: typeof en = {
  request: (term) => `任期 ${term} 的投票请求`,
  vote: (term) => `任期 ${term} 的选票`,
  refusal: (term) => `任期 ${term} 的拒绝`,
  heartbeat: (term) => `任期 ${term} 的心跳`,
  response: (term, isSuccess) => `任期 ${term} 的${isSuccess ? "确认" : "拒绝"}`,
  becomes: (server, role, term) => `${server} 现在是任期 ${term} 的 ${strings.zh.roles[role]}`,
};

const words = { en, zh };

/** A message of an election, as part of a sentence. */
export function messagePhrase(message: Json, locale: Locale): string | undefined {
  const { type, term, voteGranted, success } = fieldsOf(message);
  if (typeof term !== "number") return undefined;

  const say = words[locale];
  switch (type) {
    case "RequestVote":
      return say.request(term);
    case "RequestVoteResponse":
      return voteGranted === true ? say.vote(term) : say.refusal(term);
    case "AppendEntries":
      return say.heartbeat(term);
    case "AppendEntriesResponse":
      return say.response(term, success === true);
    default:
      return undefined;
  }
}

/** A server's change of role or term. */
export function tellRole(
  server: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const { role, term } = serverState(state) ?? {};
  const earlier = serverState(before);
  if (role === undefined || term === undefined || !earlier) return undefined;
  if (role === earlier.role && term === earlier.term) return undefined;
  return words[locale].becomes(server, role, term);
}
