import { OptionsError } from '@tribune/platform';
import { autopilotDefaults } from '@tribune/raft-core';
import { translated } from '../../testing/test-programs';

const read = (...argv: string[]) => translated('raft-core', '--node=n1', ...argv);

describe('the command line of a server', () => {
  it('requires only a node name', async () => {
    const { config, admin } = await read();
    expect(admin).toEqual({ host: '127.0.0.1', port: 8310 });
    expect(config.pieces).toMatchObject({ all: ['gossip', 'raft-core'], addresses: { gossip: '127.0.0.1:8311' } });
    expect(config.pieces.options).toEqual({
      'raft-core': {
        id: config.nodeId,
        nodeName: 'n1',
        datacenter: 'dc1',
        rpcAddress: '127.0.0.1:8300',
        advertiseAddress: '127.0.0.1',
        dataDir: undefined,
        bootstrap: false,
        bootstrapExpect: 0,
        raftMultiplier: 1,
        raft: { readLeases: false },
        autopilot: autopilotDefaults,
      },
    });
  });

  it('accepts IPv6 addresses', async () => {
    expect((await read('--admin-address=[::1]:1')).admin).toEqual({ host: '::1', port: 1 });
  });

  it.each([
    [['--bootstrap', 'yes'], '--bootstrap: "yes"'],
    [['--bootstrap-expect', 'x'], '--bootstrap-expect: "x"'],
    [['--bootstrap-expect', '-1'], '--bootstrap-expect: "-1"'],
    [['--bootstrap=true', '--bootstrap-expect=3'], 'exclude each other'],
    [['--raft-multiplier', '11'], 'raftMultiplier is 11'],
    [['--autopilot', '{'], '--autopilot: "{" is not JSON'],
    [['--rpc-address', 'nowhere'], 'rpcAddress is "nowhere"'],
    [['--admin-address', '8310'], '--admin-address: "8310"'],
    [['--log-level', 'loud'], '--log-level: "loud"'],
  ])('refuses %j', async (argv, problem) => {
    await expect(read(...argv)).rejects.toThrow(OptionsError);
    await expect(read(...argv)).rejects.toThrow(problem);
  });

  it('names all problems at once', async () => {
    await expect(read('--admin-address=8310', '--bootstrap=x')).rejects.toThrow(/--admin-address.*\n--bootstrap/);
  });
});
