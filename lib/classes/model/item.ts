/** An exam is assigned like any other item, to the whole class or to each section. */
export const examPrefix = "exam:";

export const examItem = (examId: string): string => examPrefix + examId;
