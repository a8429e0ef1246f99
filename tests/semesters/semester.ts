/** The types that all steps of a random semester share. */
import type { Member, Scope } from "@/lib/classes/model/access";

export interface Student extends Scope {
  memberId: string;
}

export interface Semester {
  readonly teacher: Scope & { code: string };
  readonly students: Student[];
  /** An exam whose first two tasks are missions, and whose others are questions. */
  readonly exam: { readonly examId: string; readonly taskIds: readonly string[] };
  /** Opens the class from the LMS as a new student. */
  readonly admit: () => Promise<Student>;
  /** Opens the class from the LMS as one of its users. */
  readonly launch: (ltiUserId: string) => Promise<Student>;
}

/** A step's choices. Each is reduced to the number of options that it has. */
export interface Dice {
  readonly who: number;
  readonly what: number;
  readonly how: number;
}

/** The scores that a step may change: those of an item, a student, or both. */
export interface Reach {
  /** A late answer replaces an earlier one, so accepting it may lower a score that was on hold. */
  readonly acceptsLateWork?: boolean;
  readonly userId?: string;
  readonly items?: readonly string[];
  /** It may only raise them, or put them on hold. */
  readonly onlyUp?: boolean;
  /** It may reopen a problem set, whose score is then hidden again. */
  readonly extends?: boolean;
  /** It was sent with `askFirst`, so no score may lose its share, and no override may gain. */
  readonly asksFirst?: boolean;
  /** It moves students between sections, and so may change no score at all. */
  readonly isMove?: boolean;
}

export type Step = (semester: Semester, dice: Dice, student: Student) => Promise<Reach | void>;

export const pick = <T>(options: readonly T[], die: number): T => options[die % options.length]!;

/** Follows a student from one roster entry to another. Without an account, the entry is the key. */
export const keyOf = ({ userId, id }: Member): string => userId ?? id;
