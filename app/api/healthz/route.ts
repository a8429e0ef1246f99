export { liveness as GET } from "@/lib/site/health";

export const dynamic = "force-dynamic";
