import { sendMail } from "@/lib/auth/send-mail";
import { keepClassesCurrent } from "@/lib/classes/background";
import { detach, type Job } from "@/lib/classes/basics/jobs";
import { type Mailer, mailUnread } from "@/lib/classes/reports/unread-mail";
import { environment } from "@/lib/config";
import { processState } from "@/lib/config/process-state";
import { database } from "@/lib/db";
import { replayUnfinished } from "./assigned-missions";
import { classSite } from "./classes";
import { serverStopping } from "./grading/events";
import { wakeQueue } from "./startup";

export function startClassUpkeep(): void {
  const signal = serverStopping();
  const env = environment();
  const jobs: Job[] = [
    {
      description: "queue unfinished missions",
      async run() {
        if ((await replayUnfinished(database(), Date.now(), signal)) > 0) await wakeQueue();
      },
    },
  ];
  if (env.SMTP_URL && env.NEXTAUTH_URL) {
    const mailer: Mailer = { origin: env.NEXTAUTH_URL, send: (...mail) => sendMail(env, ...mail) };
    const description = "send e-mails about unread messages";
    const run = async () => mailUnread(await classSite(), mailer, Date.now(), signal);
    jobs.push(detach({ description, run }, signal));
  }
  const isPublished = process.env.NODE_ENV === "production" && !processState.preview;
  void keepClassesCurrent(classSite, jobs, signal, isPublished);
}
