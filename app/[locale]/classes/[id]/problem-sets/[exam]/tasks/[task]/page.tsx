export { default, generateMetadata } from "../../../../exams/[exam]/tasks/[task]/page";
