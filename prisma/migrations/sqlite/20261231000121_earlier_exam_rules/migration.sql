-- AlterTable
ALTER TABLE "Exam" ADD COLUMN "holdsAllLateWork" BOOLEAN NOT NULL DEFAULT true;
ALTER TABLE "ExamSitting" ADD COLUMN "hidesEarlierScore" BOOLEAN NOT NULL DEFAULT false;

-- Existing exams and make-ups keep their rules, so that no score changes.
UPDATE "Exam" SET "holdsAllLateWork" = false;
UPDATE "ExamSitting" SET "hidesEarlierScore" = true WHERE "round" > 0;
