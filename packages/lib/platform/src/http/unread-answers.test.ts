import { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import { UnsentBodies } from './unread-answers';

class Response extends EventEmitter {
  isDestroyed = false;

  destroy(): void {
    this.isDestroyed = true;
    this.emit('close');
  }
}

test('a body counts once, however many wait for it, and its memory is free when the last has gone', () => {
  const bodies = new UnsentBodies(100);
  const waitFor = (body: Buffer): Response => {
    const response = new Response();
    bodies.add(body, response as unknown as ServerResponse);
    return response;
  };
  const [shared, other] = [Buffer.alloc(60), Buffer.alloc(60)];
  const readers = [waitFor(shared), waitFor(shared)];
  expect(readers.map(({ isDestroyed }) => isDestroyed)).toEqual([false, false]);
  expect(waitFor(other).isDestroyed).toBe(true);
  for (const reader of readers) reader.emit('close');
  expect(waitFor(other).isDestroyed).toBe(false);
});
