-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN     "lateDays" INTEGER;

-- AlterTable
ALTER TABLE "Draw" ADD COLUMN     "checks" TEXT,
ADD COLUMN     "savedAt" TIMESTAMP(3);

-- AlterTable
ALTER TABLE "Exam" ADD COLUMN     "tries" INTEGER;
