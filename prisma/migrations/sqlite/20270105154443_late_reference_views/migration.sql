-- AlterTable
ALTER TABLE "ReferenceView" ADD COLUMN "openedLateAt" DATETIME;
