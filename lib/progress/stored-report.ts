import type { Report } from "@/lib/contract/report";
import { createJsonReader } from "@/lib/db/json-column";

export const readReport = createJsonReader<Report>("Grade.report");
