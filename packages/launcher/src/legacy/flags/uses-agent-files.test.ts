import { usesAgentFiles } from './uses-agent-files';

test.each([
  ['gossip', ['--name=a'], {}, false],
  ['gossip', ['-config-dir', '/etc/tribune.d'], {}, true],
  ['dns-gateway', ['-hcl=domain = "corp"'], {}, true],
  ['health-runner', ['-config-dir=/etc/tribune.d'], { TRIBUNE_DATA_DIR: '/tribune/data' }, true],
  ['health-runner', ['--config-dir=/etc/services', '--state-address', 'a:8300'], {}, false],
  ['health-runner', ['--config-dir', '/etc/services'], { TRIBUNE_STATE_ADDRESS: 'a:8300' }, false],
])('%s %j with %j reads the files of the agent: %s', (name, argv, environment, expected) =>
  expect(usesAgentFiles(name, argv, environment)).toBe(expected),
);
