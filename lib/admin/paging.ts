export interface Paged<Item> {
  readonly items: readonly Item[];
  readonly more: boolean;
}

const pageSize = 50;

/** The rows of a page, counting from 1, and one extra that shows whether there are more. */
export function rowsOfPage(page: number): { skip: number; take: number } {
  return { skip: (page - 1) * pageSize, take: pageSize + 1 };
}

export function toPage<Item>(rows: readonly Item[]): Paged<Item> {
  return { items: rows.slice(0, pageSize), more: rows.length > pageSize };
}
