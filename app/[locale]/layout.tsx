import "@/lib/ui/tokens.css";
import "@/lib/ui/base.css";
import { CircleUserRound, MessageSquareDot, Search } from "lucide";
import type { ReactNode } from "react";
import { isStaticSite, siteUrl } from "@/lib/browser/site-url";
import { isAuthoring } from "@/lib/content/files/authoring";
import { productVersion } from "@/lib/config/version";
import { courseHas, getCourse, getGlossary, getLanguages, getSearchFolder } from "@/lib/content";
import { fill } from "@/lib/i18n/fill";
import { languageTag } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as dailyReviewMessages from "@/lib/i18n/messages/daily-review";
import { identityOf } from "@/lib/site/identity";
import { publicUrl } from "@/lib/site/public-url";
import { preloadFonts } from "@/lib/ui/fonts";
import { Footer, footerId } from "@/lib/ui/shell/footer";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { SearchBox } from "@/lib/ui/search/search-box";
import { Header } from "@/lib/ui/shell/header";
import headerStyles from "@/lib/ui/shell/header.module.css";
import { OldBrowserNotice } from "@/lib/ui/shell/old-browser-notice";
import { ReturnToPlace } from "@/lib/ui/shell/return-to-place";
import { SoftNavigation } from "@/lib/ui/shell/soft-navigation";
import { TranslationGuard } from "@/lib/ui/shell/translation-guard";
import { localizedMetadata, pageLocale, type LocaleProps } from "./page-locale";
import { Account } from "./_account/account.client";
import { OwnerGuard } from "./_account/owner-guard.client";
import { RefreshOnReturn } from "./_account/refresh-on-return.client";
import { SignOut } from "./_account/sign-out.client";
import { LiveReload } from "./_content/live-reload";
import { TrackStyles } from "./_tracks/on-tracks";
import { headScript, nameScript } from "./first-paint";
import { hasCluster } from "./labs/cluster/listing";
import { PageLinks } from "./page-links.client";

interface Props extends LocaleProps {
  children: ReactNode;
}

export const generateMetadata = localizedMetadata(async (locale) => {
  const course = await getCourse(locale);
  const { name, description, preview } = identityOf(course, locale);
  return {
    title: { default: name, template: `%s · ${name}` },
    description,
    // Without an author, a reader view takes a heading with an id such as "authorization" for the byline.
    authors: [{ name }],
    // The site has its own dark theme, and Dark Reader would hide the editor's cursor.
    other: { "darkreader-lock": "true" },
    ...(course.logo && { icons: { icon: siteUrl(course.logo.address) } }),
    // Next adds each page's title and description to these.
    openGraph: { type: "website", siteName: name },
    twitter: { card: preview?.isWide ? "summary_large_image" : "summary" },
  };
});

/** The frame of every page: the same for everybody, since pages are kept (lib/server/page-cache/page-cache.ts). */
export default async function LocaleLayout({ children, params }: Props) {
  const locale = await pageLocale(params);
  preloadFonts();
  const text = messages[locale].site;
  const course = await getCourse(locale);
  const { name, home, preview } = identityOf(course, locale);
  const platform = `${text.name} ${productVersion()}`;
  const languages = await getLanguages();
  const hasGlossary = (await getGlossary(locale)).some(({ explainedIn }) => explainedIn);

  return (
    <html lang={languageTag[locale]} suppressHydrationWarning>
      <head>
        <script dangerouslySetInnerHTML={{ __html: headScript }} />
        <TrackStyles tracks={course.tracks} />
        {/* A slow computer would paint half of a row, which would then jump when the rest is parsed. */}
        <link rel="expect" href={`#${footerId}`} blocking="render" />
        <PageLinks
          preview={preview?.address}
          hasMissionPreviews={!course.preview && locale === "en"}
          root={publicUrl("/")}
          languages={languages}
        />
      </head>
      <body>
        <Header
          locale={locale}
          otherLocale={languages.find((each) => each !== locale)}
          text={{ ...text, name, home }}
          logo={course.logo}
          hasCluster={await hasCluster(locale)}
          hasMissions={courseHas(course).missions}
          search={
            <SearchBox
              locale={locale}
              folder={isStaticSite() ? undefined : await getSearchFolder(locale)}
              text={{ search: text.search, close: text.close }}
              icon={<Icon of={Search} size={18} />}
            />
          }
          account={
            <>
              <Account
                unread={{
                  locale,
                  label: text.unread,
                  icon: <Icon of={MessageSquareDot} size={18} />,
                }}
                label={text.account}
                icon={<Icon of={CircleUserRound} size={18} />}
              >
                <Link href={`/${locale}/classes`} className={headerStyles.choice}>
                  {text.classes}
                </Link>
                <Link href={`/${locale}/settings`} className={headerStyles.choice}>
                  {text.settings}
                </Link>
                <SignOut
                  locale={locale}
                  label={text.signOut}
                  busyLabel={text.signingOut}
                  failure={text.signOutFailed}
                />
              </Account>
              <script dangerouslySetInnerHTML={{ __html: nameScript }} />
            </>
          }
        />
        <OldBrowserNotice {...text.oldBrowser} />
        {children}
        <Footer
          note={
            course.name
              ? `${name} · ${fill(text.footer.builtWith, { platform })}`
              : `${platform} · ${text.footer.note}`
          }
          label={text.footer.label}
          links={[
            { href: `/${locale}/review`, label: dailyReviewMessages[locale].title },
            ...(hasGlossary ? [{ href: `/${locale}/glossary`, label: text.glossary.title }] : []),
            { href: `/${locale}/about`, label: text.footer.about },
          ]}
        />
        <ReturnToPlace />
        <TranslationGuard />
        {!isStaticSite() && (
          <SoftNavigation unsavedQuestion={text.leaveUnsaved} loadingText={text.loadingPage} />
        )}
        {!isStaticSite() && <RefreshOnReturn warning={text.outOfDate} />}
        {!isStaticSite() && <OwnerGuard text={text.accountChanged} locale={locale} />}
        {isAuthoring() && <LiveReload locale={locale} />}
      </body>
    </html>
  );
}
