import { StateMachine } from '@tribune/state-store';
import { SharedRules } from './shared-rules';

test('the rules of 5,000 agents with a node identity each stay current together', () => {
  const { tables } = new StateMachine().view;
  const shared = new SharedRules('dc1', { defaultPolicy: 'deny', enableKeyListPolicy: false });
  const all = Array.from({ length: 5_000 }, (_, i) =>
    shared.of(tables, { NodeIdentities: [{ NodeName: `node-${i}`, Datacenter: 'dc1' }] }),
  );
  expect(all.filter(({ isCurrent }) => !isCurrent)).toHaveLength(0);
  expect(all[0]!.authorizer.allows('node', 'write', 'node-0')).toBe(true);
});
