import { en, type ValueWords, zh } from "@/lib/i18n/messages/values";
import { useLocale } from "../words";

export function useValueWords(): ValueWords {
  return useLocale() === "zh" ? zh : en;
}
