import { createGossip, lanDefaults, type GossipOptions } from '../index';
import { optionsProblems } from './gossip-options';

const good: GossipOptions = {
  name: 'node-1',
  datacenter: 'dc1',
  bindAddress: '127.0.0.1',
  tags: {},
  lan: { port: 8301, profile: 'lan' },
};

describe('the options', () => {
  it('are valid', () => expect(optionsProblems(good)).toEqual([]));

  it('report all problems at once, each with field, value and rule', () => {
    const problems = optionsProblems({
      ...good,
      name: 'a\nb',
      bindAddress: 'localhost',
      advertiseAddress: 'nowhere',
      tags: { long: 'x'.repeat(600) },
      encryptKey: 'c2hvcnQ=',
      label: 'x'.repeat(256),
      lan: { port: 70_000, profile: 'lan', overrides: { probeTimeoutMs: 2000, gossipNodes: -1 } },
    });
    expect(problems).toEqual([
      'name "a\\nb": 1 to 255 bytes without control characters',
      'bindAddress localhost: not an IP address',
      'advertiseAddress nowhere: not an IP address',
      'tags: Encoded length of tags exceeds limit of 512 bytes',
      'encryptKey: key size must be 16, 24 or 32 bytes',
      'label: at most 255 bytes',
      'lan.port 70000: an integer from 0 to 65535',
      'lan.gossipNodes -1: not negative',
      `lan.probeTimeoutMs 2000: at most probeIntervalMs ${lanDefaults.probeIntervalMs}`,
    ]);
  });

  it.each(['accept the name %s, as Consul does', 'node_1', 'é/🐼', 'x'.repeat(255)])(
    'take the name %s, as Consul does',
    (name) => {
      expect(optionsProblems({ ...good, name })).toEqual([]);
    },
  );

  it('are validated before anything starts', () => {
    expect(() => createGossip({ ...good, name: '' }, {} as never)).toThrow(/^name "": /);
  });
});
