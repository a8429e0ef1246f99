-- AlterTable
ALTER TABLE "LtiColumn" ADD COLUMN     "label" TEXT,
ADD COLUMN     "maximum" DOUBLE PRECISION;

-- CreateTable
CREATE TABLE "UnassignedItem" (
    "classId" TEXT NOT NULL,
    "item" TEXT NOT NULL,

    CONSTRAINT "UnassignedItem_pkey" PRIMARY KEY ("classId","item")
);

-- AddForeignKey
ALTER TABLE "UnassignedItem" ADD CONSTRAINT "UnassignedItem_classId_fkey" FOREIGN KEY ("classId") REFERENCES "Class"("id") ON DELETE CASCADE ON UPDATE CASCADE;

-- A link's column got its points from an assignment. If the class lacks that now, it was deleted.
INSERT INTO "UnassignedItem" ("classId", "item")
SELECT DISTINCT "course"."classId", "link"."resourceId"
FROM "LtiColumn" AS "link" JOIN "LtiCourse" AS "course" ON "course"."id" = "link"."courseId"
WHERE "link"."linked" AND "link"."points" IS NOT NULL AND NOT EXISTS (
  SELECT 1 FROM "Assignment" WHERE "classId" = "course"."classId" AND "item" = "link"."resourceId"
);
