-- CreateTable
CREATE TABLE "HelpRequest" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "classId" TEXT NOT NULL,
    "userId" TEXT NOT NULL,
    "lab" TEXT NOT NULL,
    "test" TEXT NOT NULL DEFAULT '',
    "fingerprint" TEXT NOT NULL DEFAULT '',
    "seed" INTEGER NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "files" TEXT NOT NULL,
    CONSTRAINT "HelpRequest_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "HelpRequest_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "ClassNote" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "classId" TEXT NOT NULL,
    "item" TEXT NOT NULL DEFAULT '',
    "lab" TEXT NOT NULL DEFAULT '',
    "test" TEXT NOT NULL DEFAULT '',
    "fingerprint" TEXT NOT NULL DEFAULT '',
    "testDigest" TEXT NOT NULL DEFAULT '',
    "text" TEXT NOT NULL,
    "authorId" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "ClassNote_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "ClassNote_authorId_fkey" FOREIGN KEY ("authorId") REFERENCES "User" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);

-- AlterTable
ALTER TABLE "User" ADD COLUMN "wantsMail" BOOLEAN NOT NULL DEFAULT true;
ALTER TABLE "User" ADD COLUMN "mailedAt" DATETIME;
ALTER TABLE "User" ADD COLUMN "mailTriedAt" DATETIME;

-- AlterTable
ALTER TABLE "LineComment" ADD COLUMN "requestId" TEXT CONSTRAINT "LineComment_requestId_fkey" REFERENCES "HelpRequest" ("id") ON DELETE CASCADE ON UPDATE CASCADE;
ALTER TABLE "LineComment" ADD COLUMN "taskId" TEXT CONSTRAINT "LineComment_taskId_fkey" REFERENCES "ExamTask" ("id") ON DELETE SET NULL ON UPDATE CASCADE;
ALTER TABLE "LineComment" ADD COLUMN "answersUpTo" DATETIME;
ALTER TABLE "LineComment" ADD COLUMN "closedAt" DATETIME;
ALTER TABLE "LineComment" ADD COLUMN "claimedById" TEXT CONSTRAINT "LineComment_claimedById_fkey" REFERENCES "User" ("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- CreateIndex
CREATE INDEX "LineComment_requestId_idx" ON "LineComment"("requestId");
CREATE INDEX "LineComment_taskId_idx" ON "LineComment"("taskId");
CREATE INDEX "LineComment_claimedById_idx" ON "LineComment"("claimedById");
CREATE INDEX "LineComment_createdAt_idx" ON "LineComment"("createdAt");

-- CreateIndex
CREATE INDEX "HelpRequest_classId_idx" ON "HelpRequest"("classId");

-- CreateIndex
CREATE INDEX "HelpRequest_userId_idx" ON "HelpRequest"("userId");

-- CreateIndex
CREATE INDEX "ClassNote_classId_lab_idx" ON "ClassNote"("classId", "lab");

-- CreateIndex
CREATE INDEX "ClassNote_authorId_idx" ON "ClassNote"("authorId");
