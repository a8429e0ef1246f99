// The files that a course's components can import. In a checkout, Next declares its own versions.
/// <reference types="mdx" />

declare module "*.module.css" {
  const classes: Readonly<Record<string, string>>;
  export default classes;
}
declare module "*.css" {}

// An image, video, sound or font gives its URL, and a data file gives its text.
declare module "*.svg" {
  const value: string;
  export default value;
}
declare module "*.png" {
  const value: string;
  export default value;
}
declare module "*.jpg" {
  const value: string;
  export default value;
}
declare module "*.jpeg" {
  const value: string;
  export default value;
}
declare module "*.gif" {
  const value: string;
  export default value;
}
declare module "*.webp" {
  const value: string;
  export default value;
}
declare module "*.avif" {
  const value: string;
  export default value;
}
declare module "*.mp4" {
  const value: string;
  export default value;
}
declare module "*.webm" {
  const value: string;
  export default value;
}
declare module "*.mp3" {
  const value: string;
  export default value;
}
declare module "*.woff2" {
  const value: string;
  export default value;
}
declare module "*.txt" {
  const value: string;
  export default value;
}
declare module "*.csv" {
  const value: string;
  export default value;
}
declare module "*.yaml" {
  const value: string;
  export default value;
}
declare module "*.yml" {
  const value: string;
  export default value;
}
