import { addressOf, call } from '../../../api/request';
import { missing } from '../../../live/permissions';
import { spanText } from '../../../parts/time';
import { ask } from '../../../shell/question';
import type { Session } from '../one/use-sessions';

const NS_PER_MS = 1e6;

export const whyOffSession = ({ Node }: Session): string | false => missing('session', 'write', Node);

export function askEndOfSession({ ID, Name, Behavior, LockDelay }: Session, keys: readonly string[]): void {
  const delayMs = LockDelay / NS_PER_MS;
  ask({
    title: `End the session ${Name || ID}?`,
    text: 'The program that holds it loses its locks, and others can take them.',
    facts: [
      [Behavior === 'delete' ? 'Keys that are deleted' : 'Locks that are released', String(keys.length)],
      ['Others can lock them', delayMs > 0 ? `after ${spanText(delayMs)}` : 'at once'],
    ],
    commands: () => [addressOf('PUT /v1/session/destroy/{id}', { id: ID })],
    verb: 'End session',
    act: async () => {
      await call('PUT /v1/session/destroy/{id}', { id: ID });
      return `The session ${Name || ID} has ended`;
    },
  });
}
