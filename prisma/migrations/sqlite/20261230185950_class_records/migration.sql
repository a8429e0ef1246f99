-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN "absences" TEXT;
ALTER TABLE "Assignment" ADD COLUMN "given" TEXT;

-- CreateTable
CREATE TABLE "ClassChange" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "classId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "memberId" TEXT,
    "removedId" TEXT,
    "detail" TEXT NOT NULL DEFAULT '{}',
    "reason" TEXT NOT NULL DEFAULT '',
    "authorId" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "ClassChange_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ClassChange_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ClassChange_removedId_fkey" FOREIGN KEY ("removedId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ClassChange_authorId_fkey" FOREIGN KEY ("authorId") REFERENCES "User" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "ArchivedResults" (
    "memberId" TEXT NOT NULL PRIMARY KEY,
    "results" TEXT NOT NULL,
    CONSTRAINT "ArchivedResults_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "PublishedCourse" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "versions" TEXT NOT NULL
);

-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_Regrade" (
    "originalId" TEXT NOT NULL,
    "rerunId" TEXT NOT NULL,
    "classId" TEXT NOT NULL DEFAULT '',
    "copied" BOOLEAN NOT NULL,

    PRIMARY KEY ("originalId", "rerunId", "classId"),
    CONSTRAINT "Regrade_originalId_fkey" FOREIGN KEY ("originalId") REFERENCES "Submission" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "Regrade_rerunId_fkey" FOREIGN KEY ("rerunId") REFERENCES "Submission" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "new_Regrade" ("copied", "originalId", "rerunId") SELECT "copied", "originalId", "rerunId" FROM "Regrade";
DROP TABLE "Regrade";
ALTER TABLE "new_Regrade" RENAME TO "Regrade";
CREATE INDEX "Regrade_classId_idx" ON "Regrade"("classId");
CREATE INDEX "Regrade_rerunId_idx" ON "Regrade"("rerunId");
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;

-- CreateIndex
CREATE INDEX "ClassChange_classId_kind_idx" ON "ClassChange"("classId", "kind");

-- CreateIndex
CREATE INDEX "ClassChange_memberId_idx" ON "ClassChange"("memberId");

-- CreateIndex
CREATE INDEX "ClassChange_removedId_idx" ON "ClassChange"("removedId");

-- CreateIndex
CREATE INDEX "ClassChange_authorId_idx" ON "ClassChange"("authorId");
