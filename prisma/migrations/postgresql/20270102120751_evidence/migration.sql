-- AlterTable
ALTER TABLE "StageProgress" ADD COLUMN     "labVersion" TEXT NOT NULL DEFAULT '',
ADD COLUMN     "result" TEXT NOT NULL DEFAULT 'passed';

-- CreateTable
CREATE TABLE "GradeEvidence" (
    "submissionId" TEXT NOT NULL,
    "evidence" TEXT NOT NULL,

    CONSTRAINT "GradeEvidence_pkey" PRIMARY KEY ("submissionId")
);

-- AddForeignKey
ALTER TABLE "GradeEvidence" ADD CONSTRAINT "GradeEvidence_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Grade"("submissionId") ON DELETE CASCADE ON UPDATE CASCADE;
