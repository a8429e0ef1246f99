import { componentsOutline } from "@/cluster/ui/finale/outlines";
import { localizedMetadata, pageLocale, type LocaleProps } from "../../../page-locale";
import { describeFinale, renderFinale } from "./finale-route";

export const generateMetadata = localizedMetadata((locale) =>
  describeFinale(componentsOutline, locale),
);

export default async function FinaleRoute({ params }: LocaleProps) {
  return renderFinale(componentsOutline, await pageLocale(params));
}
