import type { SavedAnswer } from "@/lib/contract/exam";

/** The browser's notes on one sitting. They let a later page send what this one could not, even after the exam has ended. */
export class UnsentWork {
  /** Whether the browser refused the last write. */
  isStorageUnavailable = false;
  readonly #prefix: string;
  readonly #storage: () => Storage;
  /** By task id. */
  readonly #answers = new Map<string, SavedAnswer>();

  constructor(sittingId: string, storage: () => Storage) {
    this.#prefix = `reconcile-exam/${sittingId}/`;
    this.#storage = storage;
  }

  get answers(): SavedAnswer[] {
    return [...this.#answers.values()];
  }

  /** The ids of the tasks that are missions. The server gives them only while the sitting runs. */
  get missionTasks(): readonly string[] {
    return this.#read<string[]>("missions") ?? [];
  }

  noteMissionTasks(ids: readonly string[]): void {
    this.#write("missions", ids);
  }

  /** Takes over the unsent answers of other tabs and earlier pages. */
  recover(): void {
    for (const answer of this.#readStoredAnswers()) {
      if (answer.answeredAt > (this.#answers.get(answer.taskId)?.answeredAt ?? -1))
        this.#answers.set(answer.taskId, answer);
    }
  }

  add(answer: SavedAnswer): void {
    this.#answers.set(answer.taskId, answer);
    const others = this.#readStoredAnswers().filter(({ taskId }) => taskId !== answer.taskId);
    this.#write("answers", [...others, answer]);
  }

  /** Forgets these answers. One that has changed in the meantime stays. */
  remove(sent: readonly SavedAnswer[]): void {
    const isSent = (answer: SavedAnswer): boolean =>
      sent.some((one) => JSON.stringify(one) === JSON.stringify(answer));
    for (const { taskId } of this.answers.filter(isSent)) this.#answers.delete(taskId);
    const remaining = this.#readStoredAnswers().filter((answer) => !isSent(answer));
    this.#write("answers", remaining);
  }

  #readStoredAnswers(): SavedAnswer[] {
    return this.#read<SavedAnswer[]>("answers") ?? [];
  }

  #read<T>(name: string): T | undefined {
    try {
      const text = this.#storage().getItem(this.#prefix + name);
      return text === null ? undefined : (JSON.parse(text) as T);
    } catch {
      return undefined;
    }
  }

  #write(name: string, list: readonly unknown[]): void {
    try {
      if (list.length === 0) this.#storage().removeItem(this.#prefix + name);
      else this.#storage().setItem(this.#prefix + name, JSON.stringify(list));
      this.isStorageUnavailable = false;
    } catch {
      this.isStorageUnavailable = true;
    }
  }
}
