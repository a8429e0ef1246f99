-- AlterTable
ALTER TABLE "ClassMember" ADD COLUMN     "accountDeletedAt" TIMESTAMP(3),
ADD COLUMN     "isUnconfirmed" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "isWaiting" BOOLEAN NOT NULL DEFAULT false;

-- CreateTable
CREATE TABLE "SeatMatch" (
    "changeId" TEXT NOT NULL,
    "record" TEXT NOT NULL,

    CONSTRAINT "SeatMatch_pkey" PRIMARY KEY ("changeId")
);

-- CreateTable
CREATE TABLE "KeptWork" (
    "id" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,
    "work" TEXT NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "KeptWork_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "KeptWork_memberId_idx" ON "KeptWork"("memberId");

-- AddForeignKey
ALTER TABLE "SeatMatch" ADD CONSTRAINT "SeatMatch_changeId_fkey" FOREIGN KEY ("changeId") REFERENCES "ClassChange"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "KeptWork" ADD CONSTRAINT "KeptWork_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember"("id") ON DELETE CASCADE ON UPDATE CASCADE;
