-- CreateTable
CREATE TABLE "SeatMatch" (
    "changeId" TEXT NOT NULL PRIMARY KEY,
    "record" TEXT NOT NULL,
    CONSTRAINT "SeatMatch_changeId_fkey" FOREIGN KEY ("changeId") REFERENCES "ClassChange" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "KeptWork" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "memberId" TEXT NOT NULL,
    "work" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "KeptWork_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- AlterTable
ALTER TABLE "ClassMember" ADD COLUMN "isUnconfirmed" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "ClassMember" ADD COLUMN "isWaiting" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "ClassMember" ADD COLUMN "accountDeletedAt" DATETIME;

-- CreateIndex
CREATE INDEX "KeptWork_memberId_idx" ON "KeptWork"("memberId");
