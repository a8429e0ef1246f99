import { siteUrl } from "@/lib/browser/site-url";
import type { Mission } from "@/lib/contract/mission";
import { terminalObstacle } from "@/lib/contract/mission-terminal";
import type { Locale } from "@/lib/i18n/locales";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import styles from "./own-terminal.module.css";

const words = {
  en: {
    title: "Play this with your own kubectl",
    download: "Download the commands",
    text: "In the folder with that file, run `npm install ./reconcile-student.tgz`, then `node node_modules/reconcile login` with this page's URL, and then the command below. It is for practice, and doesn't count as completing the mission.",
  },
  zh: {
    title: "用你自己的 kubectl 做这个任务",
    download: "下载命令行工具",
    text: "在下载的文件所在的目录下运行 `npm install ./reconcile-student.tgz`，再运行 `node node_modules/reconcile login`（后面跟上本页的网址），最后运行下面的命令。这种方式仅供练习，不计入进度和成绩。",
  },
};

interface Props {
  readonly mission: Mission;
  readonly seed: number;
  readonly locale: Locale;
}

/** The command that plays this variant in the student's terminal. */
export function OwnTerminal({ mission, seed, locale }: Props) {
  if (terminalObstacle(mission)) return null;
  return (
    <details className={styles.fold}>
      <summary>{words[locale].title}</summary>
      <p>
        <a href={siteUrl("/reconcile-student.tgz")} download>
          {words[locale].download}
        </a>
      </p>
      <p>{inlineMarkup(words[locale].text)}</p>
      <pre translate="no">
        {`npm run cluster -- --mission ${mission.id} --seed ${seed} --lang ${locale}`}
      </pre>
    </details>
  );
}
