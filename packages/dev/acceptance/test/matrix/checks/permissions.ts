import type { Need } from '@tribune/http-api';
import { allows, type Caller } from '../fixture/callers';
import { mayRead, placeOf, type Secret, type Secrets } from '../fixture/secrets';
import type { Subject } from '../fixture/subject';
import type { Response } from '../transports/messages';
import type { Report } from './report';

/** One operation about one subject, sent by one caller. */
export interface Cell {
  readonly operation: string;
  readonly needs: readonly Need[];
  readonly subject: Subject;
  readonly caller: Caller;
}

export const isEntitled = ({ needs, caller, subject }: Cell): boolean =>
  needs.every((need) => allows(caller, need, subject));

export const who = ({ caller, subject }: Pick<Cell, 'caller' | 'subject'>): string =>
  `${caller.name} about ${subject.tenant.team}'s ${subject.name}`;

/** Lists omit such objects without an error. */
const FILTERED = /^(key|node|service|session|intention|query|event):/;
export const isEmpty = ({ body }: Response): boolean => /^(\[\]|\{\}|null)\n?$/.test(body);

export function checkNoLeak(
  report: Report,
  secrets: Secrets,
  cell: Omit<Cell, 'needs'>,
  response: Response,
): ReadonlySet<Secret> {
  const found = secrets.foundIn(response);
  const leaked = [...found].filter((secret) => !mayRead(cell.caller, secret));
  if (leaked.length === 0) return found;
  const excerpt = response.body.slice(Math.max(0, response.body.indexOf(leaked[0]!.text) - 150));
  const what = `${who(cell)} sees ${leaked.map(placeOf).join(', ')}`;
  report.add(cell.operation, 'it shows what the token may not read', what, { ...response, body: excerpt });
  return found;
}

/** Checks a caller's response against the model of its permissions, and against the response to the management token. */
export function checkPermissions(
  report: Report,
  secrets: Secrets,
  cell: Cell,
  response: Response,
  whole: Response,
): void {
  const { operation, needs, caller, subject } = cell;
  const found = checkNoLeak(report, secrets, cell, response);
  if (!isEntitled(cell)) {
    const isFiltered = isEmpty(response) || needs.every((need) => allows(caller, need, subject) || FILTERED.test(need));
    const showsLess = response.body !== whole.body || secrets.foundIn(whole).size === 0 || isEmpty(whole);
    const isDenied =
      response.status === 403 || (!caller.isDeleted && isFiltered && showsLess && response.status !== 500);
    if (!isDenied) report.add(operation, 'a caller without the permission is not denied', who(cell), response);
    return;
  }
  // A route that needs no permission may still reject a token that it does not know.
  if (needs.length === 0 && response.status === 403) return;
  if (response.status !== whole.status) return report.add(operation, 'an entitled caller fails', who(cell), response);
  const content = whole.hasCursors ? { ...whole, bytes: Buffer.from(whole.body) } : whole;
  const missing = [...secrets.foundIn(content)].filter((secret) => mayRead(caller, secret) && !found.has(secret));
  if (missing.length > 0)
    report.add(
      operation,
      'it hides what the token may read',
      `${who(cell)} lacks ${missing.map(placeOf).join(', ')}`,
      response,
    );
}
