-- AlterTable
ALTER TABLE "Class" ADD COLUMN     "hasFormerRules" BOOLEAN NOT NULL DEFAULT false;
UPDATE "Class" SET "hasFormerRules" = true;

-- CreateTable
CREATE TABLE "ReplacedGrade" (
    "classId" TEXT NOT NULL,
    "submissionId" TEXT NOT NULL,

    CONSTRAINT "ReplacedGrade_pkey" PRIMARY KEY ("classId","submissionId")
);

-- CreateIndex
CREATE INDEX "ReplacedGrade_submissionId_idx" ON "ReplacedGrade"("submissionId");

-- AddForeignKey
ALTER TABLE "ReplacedGrade" ADD CONSTRAINT "ReplacedGrade_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ReplacedGrade" ADD CONSTRAINT "ReplacedGrade_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Submission"("id") ON DELETE CASCADE ON UPDATE CASCADE;
