import { addressOf, call } from '../../../api/request';
import { missing } from '../../../live/permissions';
import { spanText } from '../../../parts/time';
import { ask } from '../../../shell/question';
import type { Session } from '../one/use-sessions';

const NS_PER_MS = 1e6;

export const whyOffSession = ({ Node }: Session): string | false => missing('session', 'write', Node);

/** @param held its locks, as a number or as words that say why that is not known */
export function askEndOfSession({ ID, Name, Node, Behavior, LockDelay }: Session, held: string): void {
  const delayMs = LockDelay / NS_PER_MS;
  ask({
    title: `End the session ${Name || ID} on ${Node}?`,
    text: 'The program that holds it loses its locks, and others can take them.',
    facts: [
      [Behavior === 'delete' ? 'Keys that are deleted' : 'Locks that are released', held],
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
