-- AlterTable
ALTER TABLE "Draft" ADD COLUMN "lineage" TEXT;
ALTER TABLE "Draft" ADD COLUMN "starter" TEXT;
