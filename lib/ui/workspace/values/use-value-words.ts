import { useLocale } from "next-intl";
import { en, type ValueWords, zh } from "@/lib/i18n/messages/values";

export function useValueWords(): ValueWords {
  return useLocale() === "zh" ? zh : en;
}
