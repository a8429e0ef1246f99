-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN "timeLimit" INTEGER;

-- CreateTable
CREATE TABLE "MissionSeed" (
    "assignmentId" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,
    "seed" INTEGER NOT NULL,
    "causes" TEXT NOT NULL,
    "parameters" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,

    PRIMARY KEY ("assignmentId", "memberId"),
    CONSTRAINT "MissionSeed_assignmentId_fkey" FOREIGN KEY ("assignmentId") REFERENCES "Assignment" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "MissionSeed_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "MissionRun" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "assignmentId" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "recording" TEXT NOT NULL,
    "sources" TEXT NOT NULL,
    "inputsInTime" INTEGER NOT NULL,
    "receivedAt" DATETIME NOT NULL,
    "playedAt" DATETIME NOT NULL,
    "submissionId" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "MissionRun_assignmentId_memberId_fkey" FOREIGN KEY ("assignmentId", "memberId") REFERENCES "MissionSeed" ("assignmentId", "memberId") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "MissionRun_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Submission" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);

-- CreateIndex
CREATE INDEX "MissionSeed_memberId_idx" ON "MissionSeed"("memberId");

-- CreateIndex
CREATE INDEX "MissionRun_memberId_idx" ON "MissionRun"("memberId");

-- CreateIndex
CREATE INDEX "MissionRun_submissionId_idx" ON "MissionRun"("submissionId");

-- CreateIndex
CREATE UNIQUE INDEX "MissionRun_assignmentId_memberId_key_key" ON "MissionRun"("assignmentId", "memberId", "key");
