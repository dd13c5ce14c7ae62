import { EventEmitter } from 'node:events';
import { SimClock } from '@tribune/testkit';
import { LargeBodies } from './large-bodies';

test('bodies take turns, and neither a slow request nor a client that has left holds the others back', async () => {
  const clock = new SimClock();
  const bodies = new LargeBodies(10, clock);
  const turns = [];
  const [huge, , gone] = [99, 6, 6, 6].map((bytes, at) => {
    const response = new EventEmitter();
    void bodies.turn(bytes, response).then((isHandled) => turns.push(`${at} ${isHandled}`));
    return response;
  });
  gone.emit('close');
  await clock.elapse(0);
  expect(turns).toEqual(['0 true', '2 false']);
  huge.emit('finish');
  huge.emit('close');
  await clock.elapse(0);
  expect(turns.slice(2)).toEqual(['1 true']);
  await clock.elapse(5_000);
  expect(turns.slice(3)).toEqual(['3 true']);
});
