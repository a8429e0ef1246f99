/** A column in the simulated LMS's gradebook, into which both the tool and a teacher write. */
export type Product = "moodle" | "canvas";

export class Refusal extends Error {
  readonly status: number;

  constructor(status: number, reason: string) {
    super(reason);
    this.status = status;
  }
}

export interface LineItem {
  label: string;
  scoreMaximum: number;
  resourceId?: string;
  resourceLinkId?: string;
}

export interface Score {
  userId: string;
  timestamp: string;
  activityProgress: string;
  gradingProgress: string;
  scoreGiven?: number;
  scoreMaximum?: number;
  comment?: string;
  "https://canvas.instructure.com/lti/submission"?: { new_submission?: boolean };
}

export class LmsColumn implements LineItem {
  readonly id: string;
  label: string;
  scoreMaximum: number;
  resourceId?: string;
  resourceLinkId?: string;
  /** The scores that the gradebook shows. */
  readonly scores: Record<string, number> = {};
  /** Moodle's feedback, which each score replaces. */
  readonly feedback: Record<string, string | undefined> = {};
  /** Those whose grade a teacher has locked in Moodle. */
  readonly locked = new Set<string>();
  /** Those whose cell in Canvas says "EX". No service shows that, and a tool's score replaces it. */
  readonly excused = new Set<string>();
  /** Those for whom Canvas shows a submission. */
  readonly submitted = new Set<string>();
  /** Canvas counts each student's submissions, and a teacher can limit them. */
  readonly attempts: Record<string, number> = {};
  allowedAttempts?: number;
  /** Canvas refuses scores until the teacher publishes the assignment. */
  unpublished?: boolean;
  readonly #isMoodle: boolean;
  readonly #listStudents: () => string[];
  readonly #updatedAt: Record<string, number> = {};
  /** The Result service's entries. There is none for a cell that was never written. */
  readonly #results = new Map<string, { resultScore?: number; resultMaximum?: number }>();
  /** In Moodle, a grade that is typed into a link's column hides the tool's score, which is kept here. */
  readonly #overridden = new Map<string, number | undefined>();

  constructor(product: Product, id: string, item: LineItem, listStudents: () => string[]) {
    this.#isMoodle = product === "moodle";
    this.#listStudents = listStudents;
    this.id = id;
    this.label = item.label;
    this.scoreMaximum = item.scoreMaximum;
    this.resourceId = item.resourceId;
    this.resourceLinkId = item.resourceLinkId;
  }

  get #isMoodleLink(): boolean {
    return this.#isMoodle && this.resourceLinkId !== undefined;
  }

  /** A teacher types a grade. Without one, they empty the cell. */
  type(userId: string, grade?: number): void {
    this.excused.delete(userId);
    // Canvas updates its result only when the score changes.
    if (!this.#isMoodle && grade === this.scores[userId]) return;
    if (this.#isMoodleLink && !this.#overridden.has(userId))
      this.#overridden.set(userId, this.scores[userId]);
    this.#store(userId, grade);
    if (this.#isMoodle) this.#updatedAt[userId] = Date.now();
  }

  /** A teacher types Canvas's "EX". */
  excuse(userId: string): void {
    this.type(userId);
    this.excused.add(userId);
  }

  /** A teacher unticks Moodle's "Overridden". */
  removeOverride(userId: string): void {
    this.#store(userId, this.#overridden.get(userId));
    this.#overridden.delete(userId);
  }

  /** A teacher changes the maximum. For a link, Moodle then reports new scores with the old maximum. */
  typeMaximum(maximum: number): void {
    if (!this.#isMoodleLink) return this.receiveMaximum(maximum);
    for (const [userId, score] of Object.entries(this.scores)) {
      if (this.#overridden.has(userId)) continue;
      const resultScore = (this.scores[userId] = (score * maximum) / this.scoreMaximum);
      this.#results.set(userId, { ...this.#results.get(userId), resultScore });
    }
    this.scoreMaximum = maximum;
  }

  /** A teacher declines Moodle's "Rescale existing grades". It still reports the old maximum. */
  typeMaximumWithoutRescaling(maximum: number): void {
    this.scoreMaximum = maximum;
  }

  /** A new maximum makes Moodle rewrite every cell, and an empty one becomes zero. */
  receiveMaximum(maximum: number): void {
    const before = this.scoreMaximum;
    this.scoreMaximum = maximum;
    if (!this.#isMoodle || maximum === before) return;
    for (const userId of this.#listStudents()) {
      const score = this.#overridden.has(userId)
        ? this.#overridden.get(userId)
        : this.scores[userId];
      this.#storeFromTool(userId, ((score ?? 0) * maximum) / before);
      this.#updatedAt[userId] = Date.now();
    }
  }

  receive(score: Score): void {
    const { userId, scoreGiven, scoreMaximum = 1 } = score;
    this.#check(score);
    if (score["https://canvas.instructure.com/lti/submission"]?.new_submission ?? true) {
      const attempts = this.attempts[userId] ?? 0;
      if (attempts === this.allowedAttempts)
        throw new Refusal(422, "The maximum number of allowed attempts has been reached");
      if (score.activityProgress !== "Initialized") {
        this.submitted.add(userId);
        this.attempts[userId] = attempts + 1;
      }
    }
    this.#updatedAt[userId] = Date.parse(score.timestamp);
    if (this.#isMoodle && !this.#overridden.has(userId)) this.feedback[userId] = score.comment;
    if (scoreGiven === undefined || score.gradingProgress !== "FullyGraded")
      return this.#storeFromTool(userId, undefined);
    this.excused.delete(userId);
    this.#storeFromTool(userId, (scoreGiven * this.scoreMaximum) / scoreMaximum);
    if (!this.#isMoodle)
      this.#results.set(userId, { resultScore: scoreGiven, resultMaximum: scoreMaximum });
  }

  listResults(onlyUserId: string | null): { userId: string }[] {
    return [...this.#results]
      .filter(([userId]) => onlyUserId === null || userId === onlyUserId)
      .map(([userId, result]) =>
        result.resultScore === undefined
          ? { userId }
          : { userId, ...result, comment: this.feedback[userId] },
      );
  }

  #check(score: Score): void {
    const { userId, scoreGiven, scoreMaximum } = score;
    const moodle = this.#isMoodle;
    if (this.unpublished) throw new Refusal(422, "This assignment is still unpublished");
    const at = Date.parse(score.timestamp);
    const lacksMaximum = scoreGiven !== undefined && !scoreMaximum;
    if (!at || !score.activityProgress || !score.gradingProgress || lacksMaximum)
      throw new Refusal(400, "Incorrect score received");
    if (!this.#listStudents().includes(userId)) {
      throw moodle
        ? new Refusal(400, "Incorrect score received")
        : new Refusal(422, "User not found in course or is not a student");
    }
    // Moodle compares whole seconds, and refuses a second score within the same one.
    const before = this.#updatedAt[userId] ?? 0;
    if (moodle ? Math.floor(at / 1000) <= Math.floor(before / 1000) : at < before)
      throw new Refusal(moodle ? 409 : 400, "Refusing score with an earlier timestamp");
    if (this.locked.has(userId)) throw new Refusal(500, "Internal Server Error");
  }

  #storeFromTool(userId: string, score: number | undefined): void {
    if (!this.#overridden.has(userId)) return this.#store(userId, score);
    this.#overridden.set(userId, score);
    // The typed grade keeps its number, but is reported with the current maximum from now on.
    this.#store(userId, this.scores[userId]);
  }

  #store(userId: string, exact: number | undefined): void {
    // Moodle keeps five decimals.
    const score = exact !== undefined && this.#isMoodle ? Number(exact.toFixed(5)) : exact;
    if (score === undefined) delete this.scores[userId];
    else this.scores[userId] = score;
    this.#results.set(userId, { resultScore: score, resultMaximum: this.scoreMaximum });
  }
}
