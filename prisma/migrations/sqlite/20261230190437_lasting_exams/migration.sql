-- AlterTable
ALTER TABLE "Draw" ADD COLUMN "correctedSolution" TEXT;
ALTER TABLE "ExamTask" ADD COLUMN "corrections" TEXT NOT NULL DEFAULT '{}';
ALTER TABLE "Exam" ADD COLUMN "solutions" TEXT NOT NULL DEFAULT 'after-close';
ALTER TABLE "Exam" ADD COLUMN "isAllOrNothing" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "Exam" ADD COLUMN "asksDiagnosis" BOOLEAN NOT NULL DEFAULT true;
ALTER TABLE "Exam" ADD COLUMN "showsTitle" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "Exam" ADD COLUMN "movesWithOpening" BOOLEAN NOT NULL DEFAULT false;

-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_ClassChange" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "classId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "memberId" TEXT,
    "removedId" TEXT,
    "examId" TEXT,
    "detail" TEXT NOT NULL DEFAULT '{}',
    "reason" TEXT NOT NULL DEFAULT '',
    "authorId" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "ClassChange_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ClassChange_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ClassChange_examId_fkey" FOREIGN KEY ("examId") REFERENCES "Exam" ("id") ON DELETE SET NULL ON UPDATE CASCADE,
    CONSTRAINT "ClassChange_removedId_fkey" FOREIGN KEY ("removedId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ClassChange_authorId_fkey" FOREIGN KEY ("authorId") REFERENCES "User" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
INSERT INTO "new_ClassChange" ("authorId", "classId", "createdAt", "detail", "id", "kind", "memberId", "reason", "removedId") SELECT "authorId", "classId", "createdAt", "detail", "id", "kind", "memberId", "reason", "removedId" FROM "ClassChange";
DROP TABLE "ClassChange";
ALTER TABLE "new_ClassChange" RENAME TO "ClassChange";
CREATE INDEX "ClassChange_classId_kind_idx" ON "ClassChange"("classId", "kind");
CREATE INDEX "ClassChange_memberId_idx" ON "ClassChange"("memberId");
CREATE INDEX "ClassChange_removedId_idx" ON "ClassChange"("removedId");
CREATE INDEX "ClassChange_examId_idx" ON "ClassChange"("examId");
CREATE INDEX "ClassChange_authorId_idx" ON "ClassChange"("authorId");
CREATE TABLE "new_LineComment" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "memberId" TEXT NOT NULL,
    "submissionId" TEXT,
    "runId" TEXT,
    "examId" TEXT,
    "authorId" TEXT NOT NULL,
    "file" TEXT NOT NULL DEFAULT '',
    "line" INTEGER NOT NULL DEFAULT 0,
    "text" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "readAt" DATETIME,
    CONSTRAINT "LineComment_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "LineComment_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Submission" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "LineComment_runId_fkey" FOREIGN KEY ("runId") REFERENCES "MissionRun" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "LineComment_examId_fkey" FOREIGN KEY ("examId") REFERENCES "Exam" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "LineComment_authorId_fkey" FOREIGN KEY ("authorId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "new_LineComment" ("authorId", "createdAt", "file", "id", "line", "memberId", "readAt", "submissionId", "text") SELECT "authorId", "createdAt", "file", "id", "line", "memberId", "readAt", "submissionId", "text" FROM "LineComment";
DROP TABLE "LineComment";
ALTER TABLE "new_LineComment" RENAME TO "LineComment";
CREATE INDEX "LineComment_memberId_idx" ON "LineComment"("memberId");
CREATE INDEX "LineComment_runId_idx" ON "LineComment"("runId");
CREATE INDEX "LineComment_examId_idx" ON "LineComment"("examId");
CREATE INDEX "LineComment_submissionId_idx" ON "LineComment"("submissionId");
CREATE INDEX "LineComment_authorId_idx" ON "LineComment"("authorId");
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;

-- Exams of a single mission keep their rules.
UPDATE "Exam"
SET "isAllOrNothing" = true, "asksDiagnosis" = false, "showsTitle" = true, "movesWithOpening" = true
WHERE "id" IN (SELECT "examId" FROM "Assignment" WHERE "item" NOT LIKE 'exam:%');
