import { commandLineSpecs, toGossipOptions, type CommandLine } from './gossip';
import { splitAddress } from './program';

describe('the command line', () => {
  const defaults = Object.fromEntries(
    Object.entries(commandLineSpecs).map(([name, spec]) => [name, 'default' in spec ? spec.default : 'node-1']),
  ) as CommandLine;

  it('sets the options', () => {
    const flags = {
      ...defaults,
      'wan-port': '8302',
      tags: 'role=consul,expr=a=b',
      'retry-join': 'a,b:1',
      encrypt: 'key',
    };
    expect(toGossipOptions(flags)).toMatchObject({
      name: 'node-1',
      tags: { role: 'consul', expr: 'a=b' },
      lan: { port: 8301, profile: 'lan', retryJoin: ['a', 'b:1'], retryIntervalMs: 30_000 },
      wan: { port: 8302, profile: 'wan' },
      encryptKey: 'key',
    });
    expect(toGossipOptions(defaults)).not.toHaveProperty('wan');
  });

  it('accepts IPv4 and IPv6 addresses', () => {
    expect(splitAddress('127.0.0.1:80')).toEqual({ host: '127.0.0.1', port: 80 });
    expect(splitAddress('[::1]:80')).toEqual({ host: '::1', port: 80 });
  });
});
