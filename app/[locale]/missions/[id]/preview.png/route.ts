import { getCourse, getMissions } from "@/lib/content";
import { isLocale } from "@/lib/i18n/locales";
import { identityOf } from "@/lib/site/identity";
import { previewImage } from "./preview-image";

/** The image that a link to a mission shows when it is shared. */
export async function GET(
  _request: Request,
  { params }: { params: Promise<{ locale: string; id: string }> },
): Promise<Response> {
  const { locale, id } = await params;
  const mission = (await getMissions()).find((one) => one.id === id && one.kind === "mission");
  if (!isLocale(locale) || !mission) return new Response(null, { status: 404 });
  const { name } = identityOf(await getCourse(locale), locale);
  return new Response(await previewImage(mission, locale, name), {
    headers: { "content-type": "image/png", "cache-control": "private, max-age=86400" },
  });
}
