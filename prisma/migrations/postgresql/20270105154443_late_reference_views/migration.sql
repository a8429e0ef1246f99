-- AlterTable
ALTER TABLE "ReferenceView" ADD COLUMN     "openedLateAt" TIMESTAMP(3);
