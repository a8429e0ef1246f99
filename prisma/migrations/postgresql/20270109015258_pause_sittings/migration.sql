-- AlterTable
ALTER TABLE "ExamSitting" ADD COLUMN     "pausedSeconds" INTEGER NOT NULL DEFAULT 0;
