import { getLiveSearchFile } from "@/lib/content";
import { isLocale } from "@/lib/i18n/locales";

/** In development: the search index of the files as they are now. The built site has it in public/. */
export async function GET(
  _request: Request,
  { params }: { params: Promise<{ locale: string; file: string }> },
): Promise<Response> {
  const { locale, file } = await params;
  const value = isLocale(locale) ? await getLiveSearchFile(locale, file) : undefined;
  return value ? Response.json(value) : new Response(null, { status: 404 });
}
