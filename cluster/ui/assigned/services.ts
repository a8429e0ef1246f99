import type { AssignedMissionStatus, Start } from "@/lib/contract/assigned-mission";
import type { Recording } from "@/lib/contract/recording";
import type { Run } from "../store/attempt-repository";

export interface Refusal {
  readonly code: string;
  readonly message: string;
  /** The same request may succeed later, for example after the student has signed in again. */
  readonly isTemporary: boolean;
}

export type Reply<T> = { readonly value: T } | Refusal | "offline";

/** The server's side of one assigned mission. These never reject. */
export interface AssignmentServer {
  standing(): Promise<Reply<AssignedMissionStatus>>;
  /** @param key of an attempt to fetch beside the newest */
  start(key?: string): Promise<Reply<Start<Recording>>>;
  save(run: Run): Promise<Reply<AssignedMissionStatus>>;
}
