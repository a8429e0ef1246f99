-- AlterTable
ALTER TABLE "ClassChange" ADD COLUMN     "examId" TEXT;

-- AlterTable
ALTER TABLE "Draw" ADD COLUMN     "correctedSolution" TEXT;

-- AlterTable
ALTER TABLE "Exam" ADD COLUMN     "asksDiagnosis" BOOLEAN NOT NULL DEFAULT true,
ADD COLUMN     "isAllOrNothing" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "movesWithOpening" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "showsTitle" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "solutions" TEXT NOT NULL DEFAULT 'after-close';

-- AlterTable
ALTER TABLE "ExamTask" ADD COLUMN     "corrections" TEXT NOT NULL DEFAULT '{}';

-- AlterTable
ALTER TABLE "LineComment" ADD COLUMN     "examId" TEXT,
ADD COLUMN     "runId" TEXT,
ALTER COLUMN "submissionId" DROP NOT NULL,
ALTER COLUMN "file" SET DEFAULT '',
ALTER COLUMN "line" SET DEFAULT 0;

-- CreateIndex
CREATE INDEX "ClassChange_examId_idx" ON "ClassChange"("examId");

-- CreateIndex
CREATE INDEX "LineComment_runId_idx" ON "LineComment"("runId");

-- CreateIndex
CREATE INDEX "LineComment_examId_idx" ON "LineComment"("examId");

-- AddForeignKey
ALTER TABLE "ClassChange" ADD CONSTRAINT "ClassChange_examId_fkey" FOREIGN KEY ("examId") REFERENCES "Exam"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "LineComment" ADD CONSTRAINT "LineComment_runId_fkey" FOREIGN KEY ("runId") REFERENCES "MissionRun"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "LineComment" ADD CONSTRAINT "LineComment_examId_fkey" FOREIGN KEY ("examId") REFERENCES "Exam"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Exams of a single mission keep their rules.
UPDATE "Exam"
SET "isAllOrNothing" = true, "asksDiagnosis" = false, "showsTitle" = true, "movesWithOpening" = true
WHERE "id" IN (SELECT "examId" FROM "Assignment" WHERE "item" NOT LIKE 'exam:%');
