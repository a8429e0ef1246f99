-- AlterTable
ALTER TABLE "LtiPlatform" ADD COLUMN "audience" TEXT;

-- CreateTable
CREATE TABLE "LtiEnrollment" (
    "courseId" TEXT NOT NULL,
    "memberId" TEXT NOT NULL,

    PRIMARY KEY ("courseId", "memberId"),
    CONSTRAINT "LtiEnrollment_courseId_fkey" FOREIGN KEY ("courseId") REFERENCES "LtiCourse" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "LtiEnrollment_memberId_fkey" FOREIGN KEY ("memberId") REFERENCES "ClassMember" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateTable
CREATE TABLE "LtiColumn" (
    "courseId" TEXT NOT NULL,
    "url" TEXT NOT NULL,
    "resourceId" TEXT NOT NULL,
    "linked" BOOLEAN NOT NULL DEFAULT false,
    "points" INTEGER,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,

    PRIMARY KEY ("courseId", "url"),
    CONSTRAINT "LtiColumn_courseId_fkey" FOREIGN KEY ("courseId") REFERENCES "LtiCourse" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_LtiCourse" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "classId" TEXT NOT NULL,
    "platformId" TEXT NOT NULL,
    "contextId" TEXT NOT NULL,
    "title" TEXT NOT NULL,
    "membersUrl" TEXT,
    "lineItemsUrl" TEXT,
    "scopes" TEXT,
    "syncAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "syncedAt" DATETIME,
    "failures" INTEGER NOT NULL DEFAULT 0,
    "error" TEXT,
    CONSTRAINT "LtiCourse_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "LtiCourse_platformId_fkey" FOREIGN KEY ("platformId") REFERENCES "LtiPlatform" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "new_LtiCourse" ("id", "classId", "contextId", "error", "failures", "lineItemsUrl", "membersUrl", "platformId", "syncAt", "syncedAt", "title") SELECT "classId", "classId", "contextId", "error", "failures", "lineItemsUrl", "membersUrl", "platformId", "syncAt", "syncedAt", "title" FROM "LtiCourse";
DROP TABLE "LtiCourse";
ALTER TABLE "new_LtiCourse" RENAME TO "LtiCourse";
CREATE INDEX "LtiCourse_classId_idx" ON "LtiCourse"("classId");
CREATE UNIQUE INDEX "LtiCourse_platformId_contextId_key" ON "LtiCourse"("platformId", "contextId");
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;

-- CreateIndex
CREATE INDEX "LtiEnrollment_memberId_idx" ON "LtiEnrollment"("memberId");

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
