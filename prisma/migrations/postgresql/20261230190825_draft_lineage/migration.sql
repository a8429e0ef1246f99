-- AlterTable
ALTER TABLE "Draft" ADD COLUMN     "lineage" TEXT,
ADD COLUMN     "starter" TEXT;
