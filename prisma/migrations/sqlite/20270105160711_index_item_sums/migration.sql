-- CreateIndex
CREATE INDEX "WorkItem_userId_checksum_bytes_idx" ON "WorkItem"("userId", "checksum", "bytes");
