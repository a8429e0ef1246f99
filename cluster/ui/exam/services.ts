import type {
  AnswerToCheck,
  ExamResults,
  ExamStanding,
  ExamPaper,
  SavedAnswer,
} from "@/lib/contract/exam";
import type { AssignmentServer, Refusal, Reply } from "../assigned/services";

export interface ExamWork {
  readonly sittingId: string;
  readonly answers: readonly SavedAnswer[];
  readonly check?: AnswerToCheck;
  /** Ends the sitting for good. */
  readonly handIn?: boolean;
}

/** The server's side of one student's exam. A practice exam implements it in the browser. These never reject. */
export interface ExamServer {
  standing(): Promise<Reply<ExamStanding>>;
  /** Starts the sitting. Once it has started, this returns the same paper, and needs no code. */
  start(roomCode?: string): Promise<Reply<ExamPaper>>;
  save(work: ExamWork): Promise<Reply<ExamStanding>>;
  /** Deletes a trial or practice sitting, so that another can start. */
  discard(): Promise<Reply<ExamStanding>>;
  /** No work is accepted after this call. */
  results(): Promise<Reply<ExamResults>>;
  task(id: string): AssignmentServer;
  /** Whether the saved work will be lost with the page, because the browser refuses to store it. */
  isInMemory?(): boolean;
}

export const valueIn = <T>(reply: Reply<T>): T | undefined =>
  reply !== "offline" && "value" in reply ? reply.value : undefined;

export const refusalIn = (reply: Reply<unknown>): Refusal | undefined =>
  reply !== "offline" && "code" in reply ? reply : undefined;
