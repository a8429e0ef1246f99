-- CreateTable
CREATE TABLE "ReplacedGrade" (
    "classId" TEXT NOT NULL,
    "submissionId" TEXT NOT NULL,

    PRIMARY KEY ("classId", "submissionId"),
    CONSTRAINT "ReplacedGrade_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ReplacedGrade_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Submission" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- AlterTable
ALTER TABLE "Class" ADD COLUMN "hasFormerRules" BOOLEAN NOT NULL DEFAULT false;
UPDATE "Class" SET "hasFormerRules" = true;

-- CreateIndex
CREATE INDEX "ReplacedGrade_submissionId_idx" ON "ReplacedGrade"("submissionId");
