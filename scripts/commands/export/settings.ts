/** The only settings that apply to an export. */
export const exportSettings = /^(REFERENCES|REPORT_URL)$/;

export interface ExportTask {
  readonly folder: string;
  readonly publicUrl: string | undefined;
  /** Where rendered files are kept for the next export. */
  readonly savedFolder: string | undefined;
  /** A checkout has all published files in public/. The server's copy of them may be older. */
  readonly hasAllPublicFiles: boolean;
}
