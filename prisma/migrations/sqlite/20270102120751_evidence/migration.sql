-- AlterTable
ALTER TABLE "StageProgress" ADD COLUMN "labVersion" TEXT NOT NULL DEFAULT '';
ALTER TABLE "StageProgress" ADD COLUMN "result" TEXT NOT NULL DEFAULT 'passed';

-- CreateTable
CREATE TABLE "GradeEvidence" (
    "submissionId" TEXT NOT NULL PRIMARY KEY,
    "evidence" TEXT NOT NULL,
    CONSTRAINT "GradeEvidence_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Grade" ("submissionId") ON DELETE CASCADE ON UPDATE CASCADE
);
