export { journey } from "../figure";
