-- AlterTable
ALTER TABLE "Draft" ADD COLUMN     "firstStarter" TEXT;
