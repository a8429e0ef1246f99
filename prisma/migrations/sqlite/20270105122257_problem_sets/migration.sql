-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN "lateDays" INTEGER;

-- AlterTable
ALTER TABLE "Draw" ADD COLUMN "checks" TEXT;
ALTER TABLE "Draw" ADD COLUMN "savedAt" DATETIME;

-- AlterTable
ALTER TABLE "Exam" ADD COLUMN "tries" INTEGER;
