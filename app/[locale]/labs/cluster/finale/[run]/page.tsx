import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { findOutline } from "@/cluster/ui/finale/outlines";
import { isLocale } from "@/lib/i18n/locales";
import { pageLocale, type LocaleProps } from "../../../../page-locale";
import { describeFinale, renderFinale } from "../finale-route";

export async function generateMetadata({ params }: LocaleProps<"run">): Promise<Metadata> {
  const { locale, run } = await params;
  const outline = findOutline(run);
  return outline && isLocale(locale) ? describeFinale(outline, locale) : {};
}

export default async function FinaleRunRoute({ params }: LocaleProps<"run">) {
  const locale = await pageLocale(params);
  return renderFinale(findOutline((await params).run) ?? notFound(), locale);
}
