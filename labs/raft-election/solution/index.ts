// Written from lab.ts by `npm run generate`.
export * as raft from "./raft";
export * as handlers from "./handlers";
export * as hard_state from "./hard_state";
export * as up_to_date from "./up_to_date";
export * as election_timer from "./election_timer";
export * as votes from "./votes";
export * as log from "./log";
