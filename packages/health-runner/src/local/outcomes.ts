import type { AgentOutcome } from '@tribune/protocol';
import { localName } from '@tribune/tenancy';

export const DONE: AgentOutcome = { ok: true };
export const failed = (reason: string): AgentOutcome => ({ ok: false, kind: 'failed', reason });
export const notFound = (reason: string): AgentOutcome => ({ ok: false, kind: 'notFound', reason });
export const invalid = (reason: string): AgentOutcome => ({ ok: false, kind: 'invalid', reason });

export const unknownService = (id: string): string =>
  `Unknown service ID ${JSON.stringify(localName(id))}. Ensure that the service ID is passed, not the service name.`;
export const unknownCheck = (id: string): string =>
  `Unknown check ID ${JSON.stringify(localName(id))}. Ensure that the check ID is passed, not the check name.`;
