/** A plain account of one student's work in one lab. The walk compares every reader with it. */
import { wholeLab } from "@/lib/contract/evidence";

export interface ModelAssignment {
  readonly id: string;
  readonly stages: readonly string[];
  readonly hasPartialCredit: boolean;
  readonly due: string;
}

export class Model {
  readonly inBrowser = new Set<string>();
  /** The stages that each graded submission has passed, oldest first. */
  readonly grades: (readonly string[])[] = [];
  /** They are sorted by due date. */
  readonly assignments: ModelAssignment[] = [];
  /** The stages that had passed in a browser when the student last submitted. */
  passedBeforeSubmission: readonly string[] = [];
  hasLabPass = false;
  hasVerifiedLab = false;

  readonly isVerified = (stage: string): boolean => this.grades.flat().includes(stage);
  readonly isDone = (stage: string): boolean => this.inBrowser.has(stage) || this.isVerified(stage);

  assign(assignment: ModelAssignment): void {
    this.assignments.push(assignment);
    this.assignments.sort((a, b) => a.due.localeCompare(b.due));
  }

  /** The index of the first grade that completes the assignment, or -1. */
  findCompletion({ stages }: ModelAssignment): number {
    // A pass of the whole lab also counts for a stage that was added later.
    return this.grades.findIndex(
      (passed) => passed.includes(wholeLab) || stages.every((id) => passed.includes(id)),
    );
  }

  listUnsettled(): ModelAssignment[] {
    return this.assignments.filter((each) => this.findCompletion(each) < 0);
  }

  /** The share of its points that the assignment has earned. */
  computeShare(assignment: ModelAssignment): number {
    const { stages, hasPartialCredit } = assignment;
    if (this.findCompletion(assignment) >= 0) return 1;
    return hasPartialCredit ? stages.filter(this.isVerified).length / stages.length : 0;
  }

  findMostUrgent(): ModelAssignment | undefined {
    return this.assignments.find((each) => this.computeShare(each) < 1);
  }

  isUnsubmitted({ stages }: ModelAssignment): boolean {
    const isUnsent = (id: string) =>
      !this.isVerified(id) && !this.passedBeforeSubmission.includes(id);
    return stages.every(this.isDone) && stages.some(isUnsent);
  }
}
