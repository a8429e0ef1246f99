import { query } from "@/lib/site/json-route";
import { sendStudentPackage } from "@/lib/site/student-package";

export const GET = query(sendStudentPackage);
