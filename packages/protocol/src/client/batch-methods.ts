import { type Tenant } from '@tribune/tenancy';
import type { KeyRead, KeyResult, SessionRenewal } from '../api/state';
import type { Received, StateProto } from '../grpc/messages';
import { keyResultFromWire, renewalFromWire } from '../grpc/state-wire';
import type { BatchMethod } from './batch-lane';

export const READ_KEYS: BatchMethod<KeyRead, KeyResult, { reads?: KeyRead[] }, Received<StateProto['KeyResults']>> = {
  open: ({ stub, metadata }) => stub.readKeys(metadata),
  requestOf: (reads) => ({ reads }),
  resultsIn: ({ results }) => results.map(keyResultFromWire),
  declined: { kind: 'declined' },
  unreachable: { kind: 'noLeader' },
};

interface Renewal extends Partial<Tenant> {
  readonly id?: string;
  readonly token?: string;
}

export const RENEW_SESSIONS: BatchMethod<
  Renewal,
  SessionRenewal | 'declined',
  { renewals?: Renewal[] },
  Received<StateProto['SessionRenewalResults']>
> = {
  open: ({ stub, metadata }) => stub.renewSessions(metadata),
  requestOf: (renewals) => ({ renewals }),
  resultsIn: ({ results }) => results.map(({ response }) => (response ? renewalFromWire(response) : 'declined')),
  declined: 'declined',
  unreachable: { outcome: 'noLeader' },
};
