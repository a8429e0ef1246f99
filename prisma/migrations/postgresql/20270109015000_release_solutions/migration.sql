-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN "kind" TEXT NOT NULL DEFAULT '';
ALTER TABLE "Assignment" ADD COLUMN "releasedAt" TIMESTAMP(3);

UPDATE "Assignment" SET "kind" = split_part("item", ':', 1);
UPDATE "Assignment" SET "kind" = 'mission-exam' WHERE "kind" = 'mission' AND "examId" IS NOT NULL;

-- A solution used to open once all of the class's assignments of its lab or mission were due. It stays open.
UPDATE "Assignment" SET "releasedAt" = (now() AT TIME ZONE 'UTC')
WHERE "withholdReference" AND "kind" IN ('lab', 'stage', 'mission')
  AND NOT EXISTS (
    SELECT 1 FROM "Assignment" other
    WHERE other."classId" = "Assignment"."classId" AND other."withholdReference"
      AND (other."kind" IN ('lab', 'stage')) = ("Assignment"."kind" IN ('lab', 'stage'))
      AND split_part(other."item", ':', 2)
        = split_part("Assignment"."item", ':', 2)
      AND (other."dueAt" IS NULL OR other."dueAt" > (now() AT TIME ZONE 'UTC') - interval '1 minute')
  );

-- While an extension runs, it stays withheld from that student and from the rest of the site.
UPDATE "Assignment" SET "withholdReference" = false
WHERE "releasedAt" IS NOT NULL
  AND NOT EXISTS (
    SELECT 1 FROM "Extension" extension
    WHERE extension."assignmentId" = "Assignment"."id" AND extension."dueAt" > (now() AT TIME ZONE 'UTC') - interval '1 minute'
  );
