import { signal, type Signal } from '@preact/signals';
import { call } from '../api/request';
import { onScopeEnd, scope } from '../api/scope';
import { tenantMembers } from '../api/tenancy';
import { settings } from '../settings';

interface Question {
  readonly Resource: string;
  readonly Access: string;
  readonly Segment: string;
}

/** The server answers this many at once. */
const QUESTIONS_MAX = 64;
const KNOWN_MAX = 1_000;
/** Somebody may change a policy: what is refused is asked again after this time. */
const AGAIN_MS = 5_000;

/** Undefined: the server has not answered yet. */
type Asked = readonly [Question, Signal<boolean | undefined>];

const known = new Map<string, Asked>();
let waiting: Asked[] = [];

onScopeEnd(() => known.clear());

setInterval(() => {
  const refused = document.hidden ? [] : [...known.values()].filter(([, answer]) => !answer.peek());
  // The last ones are on the page that is open.
  if (refused.length > 0) void ask(refused.slice(-QUESTIONS_MAX));
}, AGAIN_MS);

/**
 * Why a button cannot be used, for `isOff`: `Needs service:write`. False if the token may do it, and until that is known: the
 * server decides anyway.
 */
export const missing = (resource: string, access: Access, name = ''): string | false =>
  isAllowed(resource, access, name) === false && `Needs ${resource}:${access}${name && ` for ${name}`}`;

type Access = 'read' | 'write' | 'list';

/** Undefined until the server has answered: for what would be false until then. */
export function isAllowed(resource: string, access: Access, name = ''): boolean | undefined {
  if (!settings.acls) return true;
  void scope.value;
  const key = JSON.stringify([resource, access, name]);
  let asked = known.get(key);
  if (!asked) {
    if (known.size >= KNOWN_MAX) known.clear();
    known.set(
      key,
      (asked = [
        { Resource: resource, Access: access, Segment: name, ...tenantMembers() },
        signal<boolean | undefined>(undefined),
      ]),
    );
    if (waiting.push(asked) === 1) setTimeout(askWaiting);
  }
  return asked[1].value;
}

/** Whether the token may read all services with their nodes. Without it, an empty list says nothing. */
export function seesAll(): boolean | undefined {
  const answers = [isAllowed('service', 'read'), isAllowed('node', 'read')];
  return answers.includes(false) ? false : answers.includes(undefined) ? undefined : true;
}

function askWaiting(): void {
  void ask(waiting.splice(0, QUESTIONS_MAX));
  if (waiting.length > 0) setTimeout(askWaiting);
}

async function ask(asked: readonly Asked[]): Promise<void> {
  const questions = asked.map(([question]) => question);
  const answers = await call('POST /v1/internal/acl/authorize', {}, questions).catch(() => []);
  answers.forEach(({ Allow }, at) => (asked[at]![1].value = Allow));
}
