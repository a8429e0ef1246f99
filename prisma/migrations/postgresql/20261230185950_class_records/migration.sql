-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN     "absences" TEXT,
ADD COLUMN     "given" TEXT;

-- AlterTable
ALTER TABLE "Regrade" DROP CONSTRAINT "Regrade_pkey",
ADD COLUMN     "classId" TEXT NOT NULL DEFAULT '',
ADD CONSTRAINT "Regrade_pkey" PRIMARY KEY ("originalId", "rerunId", "classId");

-- CreateTable
CREATE TABLE "ClassChange" (
    "id" TEXT NOT NULL,
    "classId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "memberId" TEXT,
    "removedId" TEXT,
    "detail" TEXT NOT NULL DEFAULT '{}',
    "reason" TEXT NOT NULL DEFAULT '',
    "authorId" TEXT,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "ClassChange_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "ArchivedResults" (
    "memberId" TEXT NOT NULL,
    "results" TEXT NOT NULL,

    CONSTRAINT "ArchivedResults_pkey" PRIMARY KEY ("memberId")
);

-- CreateTable
CREATE TABLE "PublishedCourse" (
    "id" TEXT NOT NULL,
    "versions" TEXT NOT NULL,

    CONSTRAINT "PublishedCourse_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "ClassChange_classId_kind_idx" ON "ClassChange"("classId", "kind");

-- CreateIndex
CREATE INDEX "ClassChange_memberId_idx" ON "ClassChange"("memberId");

-- CreateIndex
CREATE INDEX "ClassChange_removedId_idx" ON "ClassChange"("removedId");

-- CreateIndex
CREATE INDEX "ClassChange_authorId_idx" ON "ClassChange"("authorId");

-- CreateIndex
CREATE INDEX "Regrade_classId_idx" ON "Regrade"("classId");

-- AddForeignKey
ALTER TABLE "ClassChange" ADD CONSTRAINT "ClassChange_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ClassChange" ADD CONSTRAINT "ClassChange_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ClassChange" ADD CONSTRAINT "ClassChange_removedId_fkey" FOREIGN KEY ("removedId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ClassChange" ADD CONSTRAINT "ClassChange_authorId_fkey" FOREIGN KEY ("authorId") REFERENCES "User"("id") ON DELETE SET NULL ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "ArchivedResults" ADD CONSTRAINT "ArchivedResults_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember"("id") ON DELETE CASCADE ON UPDATE CASCADE;
