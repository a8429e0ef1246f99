export * from "../starter/requested_ips";
