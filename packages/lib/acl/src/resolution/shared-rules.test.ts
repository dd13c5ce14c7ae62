import { StateMachine } from '@tribune/state-store';
import { authorizerOf, parsedPolicy } from './policy-text';
import { SharedRules } from './shared-rules';

const OPTIONS = { defaultPolicy: 'deny', enableKeyListPolicy: false } as const;
const { tables } = new StateMachine().view;
const ofNode = (NodeName: string) => ({ NodeIdentities: [{ NodeName, Datacenter: 'dc1' }] });

test('the rules of 5,000 agents with a node identity each stay current together', () => {
  const shared = new SharedRules('dc1', OPTIONS);
  const all = Array.from({ length: 5_000 }, (_, i) => shared.of(tables, ofNode(`node-${i}`)));
  expect(all.filter(({ isCurrent }) => !isCurrent)).toHaveLength(0);
  expect(all[0]!.authorizer.allows('node', 'write', 'node-0')).toBe(true);
});

test('rules are forgotten with the last token that has them', () => {
  const shared = new SharedRules('dc1', OPTIONS);
  const [first, second] = [shared.of(tables, ofNode('a')), shared.of(tables, ofNode('a'))];
  first.release();
  expect([second === first, second.isCurrent]).toEqual([true, true]);
  second.release();
  expect(shared.of(tables, ofNode('a'))).not.toBe(first);
});

test('a policy is parsed once for all who have its text, and again after an edit', () => {
  const policy = (access: string) => ({ ID: 'p', Name: 'p', Rules: `key "a" { policy = "${access}" }` });
  expect(parsedPolicy(policy('read'))).toBe(parsedPolicy(policy('read')));
  const reads = (access: string): boolean => authorizerOf([policy(access)], OPTIONS).allows('key', 'read', 'a');
  expect(['read', 'deny', 'read'].map(reads)).toEqual([true, false, true]);
});
