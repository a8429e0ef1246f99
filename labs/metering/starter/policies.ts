import type { License } from "./spdx";

const list = (ids: string) => ids.trim().split(/\s+/);

/** The licenses that a CNCF project may depend on without asking for an exception. */
export const cncfAllowlist: readonly License[] = list(`
  Apache-2.0 0BSD BSD-2-Clause BSD-2-Clause-FreeBSD BSD-3-Clause ISC MIT MIT-0 OpenSSL
  OpenSSL-standalone PostgreSQL PSF-2.0 Python-2.0 Python-2.0.1 SSLeay-standalone UPL-1.0 X11 Zlib
`).map((license) => ({ license }));

/**
 * An Apache project may include category A software freely, category B only in labeled binary form,
 * and category X not at all.
 */
export type Category = "A" | "B" | "X";

const categoryA = list(`
  0BSD AFL-3.0 Apache-1.1 Apache-2.0 APAFML Bitstream-Vera BlueOak-1.0.0 BSD-2-Clause BSD-3-Clause
  BSL-1.0 CC-PDDC CC-PDM-1.0 CC0-1.0 DOC HPND ICU ISC Libpng MIT MIT-0 MIT-CMU MS-PL MulanPSL-2.0
  NCSA OGL-UK-3.0 PHP-3.01 Plexus PostgreSQL PSF-2.0 Python-2.0 SMLNJ Unicode-DFS-2015
  Unicode-DFS-2016 Unlicense UPL-1.0 W3C WTFPL X11 Xnet Zlib ZPL-2.0
`);

const categoryB = list(`
  CC-BY-2.5 CC-BY-3.0 CC-BY-4.0 CC-BY-SA-2.5 CC-BY-SA-3.0 CC-BY-SA-4.0 CDDL-1.0 CDDL-1.1 CPL-1.0
  EPL-1.0 EPL-2.0 ErlPL-1.1 IPA IPL-1.0 MPL-1.0 MPL-1.1 MPL-2.0 OFL-1.0 OFL-1.1 OSL-3.0 Ruby SPL-1.0
  Ubuntu-font-1.0
`);

/** A license that isn't listed as A or B counts as X here, because it needs a legal review first. */
export function asfCategoryOf({ license }: License): Category {
  if (categoryA.includes(license)) return "A";
  return categoryB.includes(license) ? "B" : "X";
}
