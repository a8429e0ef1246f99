export { default, generateMetadata } from "../../../../exams/[exam]/students/[member]/page";
