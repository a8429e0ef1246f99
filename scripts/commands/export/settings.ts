/** The only settings that apply to an export. */
export const exportSettings = /^(REFERENCES|REPORT_URL)$/;
