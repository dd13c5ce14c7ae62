import { StateMachine } from '@tribune/state-store';
import { intentionCommand } from './consul-intentions';

const { tables } = new StateMachine().view;
const request = (Op) => new Map([['Op', Buffer.from(Op)]]);

test('intentions from before Consul 1.9 are named, but not their removal, which is in every log', () => {
  expect(intentionCommand(request('create'), tables)).toBe('intentions');
  expect(intentionCommand(request('delete-all'), tables)).toBeUndefined();
});
