-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN     "timeLimit" INTEGER;

-- CreateTable
CREATE TABLE "MissionSeed" (
    "assignmentId" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,
    "seed" INTEGER NOT NULL,
    "causes" TEXT NOT NULL,
    "parameters" TEXT NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "MissionSeed_pkey" PRIMARY KEY ("assignmentId","memberId")
);

-- CreateTable
CREATE TABLE "MissionRun" (
    "id" TEXT NOT NULL,
    "assignmentId" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "recording" TEXT NOT NULL,
    "sources" TEXT NOT NULL,
    "inputsInTime" INTEGER NOT NULL,
    "receivedAt" TIMESTAMP(3) NOT NULL,
    "playedAt" TIMESTAMP(3) NOT NULL,
    "submissionId" TEXT,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "MissionRun_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "MissionSeed_memberId_idx" ON "MissionSeed"("memberId");

-- CreateIndex
CREATE INDEX "MissionRun_memberId_idx" ON "MissionRun"("memberId");

-- CreateIndex
CREATE INDEX "MissionRun_submissionId_idx" ON "MissionRun"("submissionId");

-- CreateIndex
CREATE UNIQUE INDEX "MissionRun_assignmentId_memberId_key_key" ON "MissionRun"("assignmentId", "memberId", "key");

-- AddForeignKey
ALTER TABLE "MissionSeed" ADD CONSTRAINT "MissionSeed_assignmentId_fkey" FOREIGN KEY ("assignmentId") REFERENCES "Assignment"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MissionSeed" ADD CONSTRAINT "MissionSeed_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MissionRun" ADD CONSTRAINT "MissionRun_assignmentId_memberId_fkey" FOREIGN KEY ("assignmentId", "memberId") REFERENCES "MissionSeed"("assignmentId", "memberId") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "MissionRun" ADD CONSTRAINT "MissionRun_submissionId_fkey" FOREIGN KEY ("submissionId") REFERENCES "Submission"("id") ON DELETE SET NULL ON UPDATE CASCADE;
