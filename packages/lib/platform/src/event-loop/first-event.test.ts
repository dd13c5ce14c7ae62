import { EventEmitter } from 'node:events';
import { firstEvent } from './first-event';

test('ends with the first event or an error, and leaves no listener', async () => {
  const emitter = new EventEmitter();
  const drained = firstEvent(emitter, ['drain', 'close']);
  emitter.emit('close', true);
  await expect(drained).resolves.toBeUndefined();
  const failed = firstEvent(emitter, ['drain', 'close']);
  emitter.emit('error', new Error('reset'));
  await expect(failed).rejects.toThrow('reset');
  expect(emitter.eventNames()).toEqual([]);
});
