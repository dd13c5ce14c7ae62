import type { ServerResponse } from 'node:http';
import type { TokenGuard } from '@tribune/pipeline';
import { Connection } from './connection';
import type { EventStream } from './event-stream';

const guard = { allowsOutput: () => true, watch: jest.fn() } as unknown as TokenGuard;

test('a client that reads everything at once gets one event in each turn', () => {
  const events = ['a', 'b', 'c'];
  const stream = {
    topics: [],
    get isCurrent() {
      return events.length === 0;
    },
    next: () => events.shift(),
  } as unknown as EventStream;
  const written: string[] = [];
  const response = { write: (bytes: Buffer) => written.push(String(bytes)) > 0 } as unknown as ServerResponse;
  const ready = jest.fn();
  const connection = new Connection(stream, guard, 1, { ready, reopen: jest.fn() });
  connection.begin(response, false);
  for (let turn = 1; turn <= 3; turn++) {
    expect(ready).toHaveBeenCalledTimes(turn);
    connection.send(0);
    expect(written).toHaveLength(turn);
  }
  expect(ready).toHaveBeenCalledTimes(3);
});

test('an event that cannot be made ends its stream only', () => {
  const next = (): never => {
    throw new Error('no such row');
  };
  const end = jest.fn();
  const connection = new Connection({ topics: [], next } as unknown as EventStream, guard, 1, {
    ready: jest.fn(),
    reopen: jest.fn(),
  });
  connection.begin({ end } as unknown as ServerResponse, false);
  connection.send(0);
  expect(end.mock.lastCall![0]).toContain('no such row');
});
