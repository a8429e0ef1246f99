import { guarded } from "@/lib/site/json-route";
import { sendStudentPackage } from "@/lib/site/student-package";

/** The finale's download needs the commands for guests too, and in a static site. */
export const GET = guarded(sendStudentPackage);
