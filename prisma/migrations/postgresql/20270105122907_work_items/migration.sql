-- CreateTable
CREATE TABLE "WorkItem" (
    "userId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "checksum" INTEGER NOT NULL,
    "bytes" INTEGER NOT NULL,
    "savedAt" TIMESTAMP(3) NOT NULL,
    "lineage" TEXT NOT NULL,
    "text" TEXT NOT NULL,

    CONSTRAINT "WorkItem_pkey" PRIMARY KEY ("userId","key")
);

-- AddForeignKey
ALTER TABLE "WorkItem" ADD CONSTRAINT "WorkItem_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE;
