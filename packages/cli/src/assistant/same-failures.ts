interface ServiceRow {
  readonly Name: string;
  readonly Reason?: { readonly Output: string; readonly Address?: string } | undefined;
}

/** Fewer services with the same failure keep a row each. */
const GROUPED_MIN = 5;
const NAMES_MAX = 150;

/** Joins the services whose checks report the same failure into one row each. The largest group comes first. */
export function withSameFailuresJoined(rows: readonly ServiceRow[]): readonly object[] {
  const byFailure = new Map<string, ServiceRow[]>();
  for (const row of rows) {
    const failure = failureOf(row);
    if (failure !== '') byFailure.set(failure, [...(byFailure.get(failure) ?? []), row]);
  }
  const groups = [...byFailure.values()]
    .filter(({ length }) => length >= GROUPED_MIN)
    .sort((a, b) => b.length - a.length);
  const joined = new Set(groups.flat());
  const summaries = groups.map((group) => ({
    SameFailure: group[0]!.Reason!.Output,
    ServiceCount: group.length,
    Services: group.slice(0, NAMES_MAX).map(({ Name }) => Name),
  }));
  return [...summaries, ...rows.filter((row) => !joined.has(row))];
}

/** Equal failures differ in the instance's own address and in numbers such as durations, but not in other addresses. */
function failureOf({ Reason }: ServiceRow): string {
  const own = Reason?.Address?.replace(/:\d+$/, '');
  return (Reason?.Output ?? '').replace(/(\d{1,3}(?:\.\d{1,3}){3})(?::\d+)?|\d[\d.]*/g, (found, host?: string) =>
    host !== undefined && host !== own ? found : '#',
  );
}
