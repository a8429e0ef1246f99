import { classScope } from "@/lib/site/classes";
import { query } from "@/lib/site/json-route";
import { getAttempt } from "@/lib/classes/reports/attempts";

export const GET = query(async ({ viewer, param }) => {
  const { files, report } = await getAttempt(
    await classScope(viewer, param("id")),
    param("attempt"),
  );
  return { submission: { files, report } };
});
