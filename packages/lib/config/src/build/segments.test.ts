import { parseFlags } from '../load/flags';
import { loadConfig } from '../load-config';
import { problemLine, type ConfigError } from '../schema/problem';

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const load = (hcl: string) => loadConfig(parseFlags(['-data-dir=/d', '-bind=10.0.0.1', '-hcl', hcl]), machine);
const problemsOf = (hcl: string): readonly string[] => {
  try {
    load(hcl);
  } catch (error) {
    return (error as ConfigError).detail.problems.map((problem) => problemLine(problem).replace(/^-hcl: /, ''));
  }
  return [];
};
const segments = (...entries: string[]): string => `server = true segments = [${entries.join(', ')}]`;

describe('network segments in the configuration', () => {
  test('of a server', () => {
    const alpha = '{ name = "alpha" bind = "10.1.0.1" advertise = "10.1.0.9" port = 8303 rpc_listener = true }';
    expect(load(segments(alpha, '{ name = "beta", port = 8304 }'))).toMatchObject({
      segment: '',
      segments: [
        {
          name: 'alpha',
          bind: { host: '10.1.0.1', port: 8303 },
          advertiseHost: '10.1.0.9',
          hasRpcListener: true,
        },
        { name: 'beta', bind: { host: '10.0.0.1', port: 8304 }, advertiseHost: '10.0.0.1', hasRpcListener: false },
      ],
    });
  });

  test('of a client agent, which names it in the metadata of its node', () => {
    expect(load('segment = "alpha" node_meta { rack = "r1" }')).toMatchObject({
      segment: 'alpha',
      nodeMeta: { rack: 'r1', 'consul-network-segment': 'alpha' },
    });
  });

  const NAME = 'must have 1 to 64 letters, digits, "-" and "_", and not be "_all"';
  test.each([
    ['server = true segment = "a"', ['segment: can only be set on a client agent; a server is in all segments']],
    [
      'segments = [{ name = "a" port = 1 }]',
      ['segments: can only be set on a server; a client agent joins one with segment'],
    ],
    ['segment = "_all"', [`segment: ${NAME}, got "_all"`]],
    [segments('{ name = "a b" port = 8303 }'), [`segments[a b].name: ${NAME}, got "a b"`]],
    [segments('{ name = "a" port = 8303 }', '{ name = "a" port = 8304 }'), ['segments[a].name: is given twice']],
    [
      segments('{ name = "a" port = 8303 }', '{ name = "b" port = 8303 }'),
      ['segments[b].port: 10.0.0.1:8303 is already used by segments[a].port'],
    ],
    [segments('{ name = "a" port = 8301 }'), ['segments[a].port: 10.0.0.1:8301 is already used by ports.serf_lan']],
    [segments('{ name = "a" }'), ['segments[a].port: must be greater than zero, got 0']],
    [
      segments('{ name = "a" port = "x" bund = "" }'),
      [
        'segments[a].port: expected a whole number, got "x"',
        'segments[a].bund: invalid config key, did you mean "bind"?',
        'segments[a].port: must be greater than zero, got 0',
      ],
    ],
    [
      segments('{ name = "a" port = 8303 rpc_listener = true }'),
      ['segments[a].rpc_listener: needs a bind address of its own, which bind_addr does not include'],
    ],
    [
      segments(...Array.from({ length: 20 }, (_, i) => `{ name = "segment-${i}" port = ${9000 + i} }`)),
      ['segments: too many, or with too long names: Encoded length of tags exceeds limit of 512 bytes'],
    ],
  ])('an error names the field: %s', (hcl, expected) => {
    expect(problemsOf(hcl)).toEqual(expected);
  });
});
