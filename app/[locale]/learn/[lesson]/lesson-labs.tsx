import { getTranslations } from "next-intl/server";
import type { CourseLab } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import { LabCard } from "@/lib/ui/lesson/lab-card";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { clusterListing } from "../../labs/cluster/listing";
import { LabState } from "./lab-state.client";

/** The lesson's labs as cards, with what the reader has reached in them. */
export async function LessonLabs({
  locale,
  lesson,
  labs,
  closing = false,
}: {
  locale: Locale;
  lesson: string;
  labs: readonly CourseLab[];
  closing?: boolean;
}) {
  const t = await getTranslations({ locale, namespace: "lesson.lab" });
  const cluster = clusterListing(locale);
  return [...labs, ...(lesson === cluster.lesson ? [cluster] : [])].map((lab) => (
    <LabCard
      key={lab.id}
      href={`/${locale}/labs/${lab.id}`}
      title={lab.title}
      summary={lab.summary}
      heading={closing ? t("closing") : t("heading")}
      minutes={"split" in lab ? t("split", lab.split) : t("minutes", { minutes: lab.minutes })}
      open={t("open")}
      state={
        <LabState
          lab={lab.id}
          verified={<StatusMark status="verified">{t("verified")}</StatusMark>}
          passed={<StatusMark status="local">{t("passed")}</StatusMark>}
        />
      }
    />
  ));
}
