import { CircleUserRound, Monitor, Moon, Sun } from "lucide";
import type { ReactNode } from "react";
import { isStaticSite, siteUrl } from "@/lib/browser/site-url";
import type { Locale } from "@/lib/i18n/locales";
import { classNames } from "../primitives/class-names";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";
import type { ThemeChoice } from "../theme/theme";
import styles from "./header.module.css";
import { LanguageSwitch } from "./language-switch";
import { Mark } from "./mark";
import { NavLink } from "./nav-link";
import { SignInLink } from "./sign-in-link";
import { SkipLink } from "./skip-link";
import { ThemeMenu } from "./theme-menu";

export interface HeaderText {
  name: string;
  skip: string;
  home: string;
  mainNavigation: string;
  course: string;
  cluster: string;
  missions: string;
  progress: string;
  otherLanguage: string;
  signIn: string;
  theme: string;
  themes: Record<ThemeChoice, string>;
}

const themeIcons = {
  system: <Icon of={Monitor} size={18} />,
  light: <Icon of={Sun} size={18} />,
  dark: <Icon of={Moon} size={18} />,
};

export interface HeaderProps {
  locale: Locale;
  /** Where the language switch leads. A course in one language has no switch. */
  otherLocale: Locale | undefined;
  text: HeaderText;
  /** The course's own logo, in place of Reconcile's mark. */
  logo?: { address: string; width: number; height: number } | undefined;
  hasCluster: boolean;
  /** The menu of whoever is signed in: `AccountMenu`, with what the app knows of them. */
  account: ReactNode;
  search: ReactNode;
  hasMissions: boolean;
}

/** The top of every page. A narrow screen omits the link to the cluster if the list of missions has it. */
export function Header({
  locale,
  otherLocale,
  text,
  logo,
  hasCluster,
  hasMissions,
  account,
  search,
}: HeaderProps) {
  const root = `/${locale}`;
  const cluster = `${root}/labs/cluster`;

  return (
    <header className={styles.header}>
      <SkipLink>{text.skip}</SkipLink>
      <div className={styles.row}>
        <Link href={root} className={styles.brand} aria-label={text.home}>
          {logo ? (
            <img
              src={siteUrl(logo.address)}
              width={logo.width}
              height={logo.height}
              alt=""
              className={styles.logo}
            />
          ) : (
            <Mark />
          )}{" "}
          <span className={styles.name}>{text.name}</span>
        </Link>
        <nav aria-label={text.mainNavigation} className={styles.nav}>
          <NavLink
            href={`${root}/course`}
            also={[`${root}/learn`, `${root}/labs`, `${root}/tracks`]}
            except={cluster}
            className={styles.link}
          >
            {text.course}
          </NavLink>
          {hasCluster && (
            <NavLink
              href={cluster}
              className={classNames(styles.link, hasMissions && styles.optional)}
            >
              {text.cluster}
            </NavLink>
          )}
          {hasMissions && (
            <NavLink href={`${root}/missions`} className={styles.link}>
              {text.missions}
            </NavLink>
          )}
          <NavLink href={`${root}/progress`} className={styles.link}>
            {text.progress}
          </NavLink>
        </nav>
        <div className={styles.tools}>
          {search}
          {otherLocale && (
            <LanguageSwitch to={otherLocale} label={text.otherLanguage} className={styles.item} />
          )}
          <ThemeMenu label={text.theme} names={text.themes} icons={themeIcons} />
          {!isStaticSite() && (
            <>
              <SignInLink
                href={`${root}/sign-in`}
                className={classNames(styles.item, styles.guest)}
              >
                <Icon of={CircleUserRound} size={18} className={styles.narrow} />
                <span className={styles.wide}>{text.signIn}</span>
              </SignInLink>
              {account}
            </>
          )}
        </div>
      </div>
    </header>
  );
}
