import { missionPartNames } from "@/labs/capstone/view/mission-data";
import { formatIssue, getMissionPart } from "@/lib/content";

/** One part of a mission as JSON. In development, a mission with errors gets 422 and a line for each. */
export async function GET(
  _request: Request,
  { params }: { params: Promise<{ id: string; file: string }> },
): Promise<Response> {
  const { id, file } = await params;
  const part = missionPartNames.find((name) => file === `${name}.json`);
  const loaded = part && (await getMissionPart(id, part));
  if (!loaded) return new Response(null, { status: 404 });
  return loaded.ok
    ? Response.json(loaded.value, { headers: { "cache-control": "no-cache" } })
    : new Response(loaded.issues.map(formatIssue).join("\n"), { status: 422 });
}
