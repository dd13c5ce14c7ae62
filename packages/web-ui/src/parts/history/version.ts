import type { AnswerTo } from '../../api/request';
import { token } from '../../api/token';
import type { EventRow } from '../event-line';

type KeyHistory = AnswerTo<'GET /v1/kv/{key}', { history: true }>;
/** Who has changed a key or an entry: what both have in common. */
export type Versions = Omit<KeyHistory, 'Versions'> & { readonly Versions: readonly EventRow[] };

/** For `withQuery`: no version is chosen. */
export const NO_VERSION = { revision: undefined, until: undefined, change: undefined } as const;

const ANONYMOUS = '00000000-0000-0000-0000-000000000002';

/** Names a token whose description the API does not reveal. It is empty without an accessor. */
export function tokenName(accessor: string): string {
  if (accessor === '') return '';
  if (accessor === ANONYMOUS) return 'the anonymous token';
  const own = token.value;
  return own?.accessor === accessor ? own.name : `token ${accessor.slice(0, 8)}`;
}

/** The node is only the agent that was asked, so it stands for the author only where there are no tokens. */
export const authorOf = ({ Author: { Description, Node, Address, AccessorID } }: EventRow): string =>
  Description || tokenName(AccessorID) || Node || Address || 'unknown';
