-- AlterTable
ALTER TABLE "LtiPlatform" ADD COLUMN     "audience" TEXT;

-- AlterTable
ALTER TABLE "LtiCourse" ADD COLUMN "id" TEXT, ADD COLUMN "scopes" TEXT;
UPDATE "LtiCourse" SET "id" = "classId";
ALTER TABLE "LtiCourse" DROP CONSTRAINT "LtiCourse_pkey",
ADD CONSTRAINT "LtiCourse_pkey" PRIMARY KEY ("id");

-- CreateTable
CREATE TABLE "LtiEnrollment" (
    "courseId" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,

    CONSTRAINT "LtiEnrollment_pkey" PRIMARY KEY ("courseId","memberId")
);

-- CreateTable
CREATE TABLE "LtiColumn" (
    "courseId" TEXT NOT NULL,
    "url" TEXT NOT NULL,
    "resourceId" TEXT NOT NULL,
    "linked" BOOLEAN NOT NULL DEFAULT false,
    "points" INTEGER,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,

    CONSTRAINT "LtiColumn_pkey" PRIMARY KEY ("courseId","url")
);

-- CreateIndex
CREATE INDEX "LtiEnrollment_memberId_idx" ON "LtiEnrollment"("memberId");

-- CreateIndex
CREATE INDEX "LtiCourse_classId_idx" ON "LtiCourse"("classId");

-- AddForeignKey
ALTER TABLE "LtiEnrollment" ADD CONSTRAINT "LtiEnrollment_courseId_fkey" FOREIGN KEY ("courseId") REFERENCES "LtiCourse"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "LtiEnrollment" ADD CONSTRAINT "LtiEnrollment_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- AddForeignKey
ALTER TABLE "LtiColumn" ADD CONSTRAINT "LtiColumn_courseId_fkey" FOREIGN KEY ("courseId") REFERENCES "LtiCourse"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- Existing connections keep their members and their columns.
INSERT INTO "LtiEnrollment" ("courseId", "memberId")
SELECT c."id", m."id"
FROM "LtiCourse" c JOIN "ClassMember" m ON m."classId" = c."classId"
WHERE m."ltiUserId" IS NOT NULL;

INSERT INTO "LtiColumn" ("courseId", "url", "resourceId", "points", "createdAt")
SELECT c."id", a."ltiLineItem", MIN(a."item"), MAX(a."points"), MIN(a."createdAt")
FROM "LtiCourse" c JOIN "Assignment" a ON a."classId" = c."classId"
WHERE a."ltiLineItem" IS NOT NULL
GROUP BY c."id", a."ltiLineItem";
