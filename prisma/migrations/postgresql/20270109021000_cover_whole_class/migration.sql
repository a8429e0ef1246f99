-- AlterTable
ALTER TABLE "Assignment" ADD COLUMN "coversAllBut" TEXT;

-- Work that every section has becomes the whole class's. Work that is past due stays as it is,
-- because a student would get a zero for something that they were never shown.
UPDATE "Assignment" SET "coversAllBut" = (
  SELECT string_agg(other."section", chr(10)) FROM "Assignment" other
  WHERE other."classId" = "Assignment"."classId" AND other."item" = "Assignment"."item"
)
WHERE "section" <> ''
  AND ("dueAt" IS NULL OR "dueAt" > now() AT TIME ZONE 'UTC')
  AND "classId" IN (SELECT "id" FROM "Class" WHERE "archivedAt" IS NULL)
  AND "id" = (
    SELECT other."id" FROM "Assignment" other
    WHERE other."classId" = "Assignment"."classId" AND other."item" = "Assignment"."item"
    ORDER BY other."dueAt" DESC NULLS FIRST, other."createdAt", other."id" LIMIT 1
  )
  AND EXISTS (
    SELECT 1 FROM "Assignment" other
    WHERE other."classId" = "Assignment"."classId" AND other."item" = "Assignment"."item"
      AND other."id" <> "Assignment"."id"
  )
  AND NOT EXISTS (
    SELECT 1 FROM "ClassMember" student
    WHERE student."classId" = "Assignment"."classId" AND student."role" = 'student'
      AND student."removedAt" IS NULL AND student."leftAt" IS NULL AND student."section" <> ''
      AND LOWER(student."section") NOT IN (
        SELECT LOWER(other."section") FROM "Assignment" other
        WHERE other."classId" = "Assignment"."classId" AND other."item" = "Assignment"."item"
      )
  );
