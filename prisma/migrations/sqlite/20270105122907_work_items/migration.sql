-- CreateTable
CREATE TABLE "WorkItem" (
    "userId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "checksum" INTEGER NOT NULL,
    "bytes" INTEGER NOT NULL,
    "savedAt" DATETIME NOT NULL,
    "lineage" TEXT NOT NULL,
    "text" TEXT NOT NULL,

    PRIMARY KEY ("userId", "key"),
    CONSTRAINT "WorkItem_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
