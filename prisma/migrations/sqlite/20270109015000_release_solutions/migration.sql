-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN "kind" TEXT NOT NULL DEFAULT '';
ALTER TABLE "Assignment" ADD COLUMN "releasedAt" DATETIME;

UPDATE "Assignment" SET "kind" = substr("item", 1, instr("item", ':') - 1);
UPDATE "Assignment" SET "kind" = 'mission-exam' WHERE "kind" = 'mission' AND "examId" IS NOT NULL;

-- A solution used to open once all of the class's assignments of its lab or mission were due. It stays open.
UPDATE "Assignment" SET "releasedAt" = strftime('%Y-%m-%dT%H:%M:%f+00:00', 'now')
WHERE "withholdReference" AND "kind" IN ('lab', 'stage', 'mission')
  AND NOT EXISTS (
    SELECT 1 FROM "Assignment" other
    WHERE other."classId" = "Assignment"."classId" AND other."withholdReference"
      AND (other."kind" IN ('lab', 'stage')) = ("Assignment"."kind" IN ('lab', 'stage'))
      AND substr(substr(other."item", instr(other."item", ':') + 1), 1, instr(substr(other."item", instr(other."item", ':') + 1) || ':', ':') - 1)
        = substr(substr("Assignment"."item", instr("Assignment"."item", ':') + 1), 1, instr(substr("Assignment"."item", instr("Assignment"."item", ':') + 1) || ':', ':') - 1)
      AND (other."dueAt" IS NULL OR julianday(other."dueAt") > julianday('now', '-1 minute'))
  );

-- While an extension runs, it stays withheld from that student and from the rest of the site.
UPDATE "Assignment" SET "withholdReference" = false
WHERE "releasedAt" IS NOT NULL
  AND NOT EXISTS (
    SELECT 1 FROM "Extension" extension
    WHERE extension."assignmentId" = "Assignment"."id" AND julianday(extension."dueAt") > julianday('now', '-1 minute')
  );
