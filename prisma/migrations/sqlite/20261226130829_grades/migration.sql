-- AlterTable
ALTER TABLE "ClassMember" ADD COLUMN "leftAt" DATETIME;

-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN "opensAt" DATETIME;
ALTER TABLE "Assignment" ADD COLUMN "partialCredit" BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE "Assignment" ADD COLUMN "withholdReference" BOOLEAN NOT NULL DEFAULT false;

-- CreateTable
CREATE TABLE "ReferenceView" (
    "userId" TEXT NOT NULL,
    "lab" TEXT NOT NULL,
    "openedAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,

    PRIMARY KEY ("userId", "lab"),
    CONSTRAINT "ReferenceView_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "Adjustment" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "assignmentId" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,
    "hundredths" INTEGER,
    "reason" TEXT NOT NULL,
    "authorId" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "undoneAt" DATETIME,
    "undoneById" TEXT,
    CONSTRAINT "Adjustment_assignmentId_fkey" FOREIGN KEY ("assignmentId") REFERENCES "Assignment" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "Adjustment_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "Adjustment_authorId_fkey" FOREIGN KEY ("authorId") REFERENCES "User" ("id") ON DELETE SET NULL ON UPDATE CASCADE,
    CONSTRAINT "Adjustment_undoneById_fkey" FOREIGN KEY ("undoneById") REFERENCES "User" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);

-- CreateIndex
CREATE INDEX "Adjustment_memberId_idx" ON "Adjustment"("memberId");

-- CreateIndex
CREATE INDEX "Adjustment_assignmentId_idx" ON "Adjustment"("assignmentId");

-- CreateIndex
CREATE INDEX "Adjustment_authorId_idx" ON "Adjustment"("authorId");

-- CreateIndex
CREATE INDEX "Adjustment_undoneById_idx" ON "Adjustment"("undoneById");
