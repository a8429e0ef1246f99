/** The kinds of work that a course offers beside its lessons. The site never mentions a kind that the course lacks. */
export interface CourseHas {
  readonly labs: boolean;
  readonly missions: boolean;
}
