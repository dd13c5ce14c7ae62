import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { OptionsError, readOptions } from './options';

const SPECS = {
  'grpc-address': { help: 'where to listen', default: '127.0.0.1:0' },
  node: { help: 'name of the node' },
};

describe('options of a service', () => {
  it('come from flags, with one dash or two, then the environment, then the defaults', () => {
    expect(readOptions(SPECS, ['-node', 'a'], {})).toEqual({ 'grpc-address': '127.0.0.1:0', node: 'a' });
    expect(readOptions(SPECS, ['--node=a'], { TRIBUNE_GRPC_ADDRESS: ':1', TRIBUNE_NODE: 'b' })).toEqual({
      'grpc-address': ':1',
      node: 'a',
    });
  });

  it('are refused with every problem at once', () => {
    const problems = catchProblems(() => readOptions(SPECS, ['--nope', 'x', '--grpc-address'], {}));
    expect(problems).toEqual([
      'flag provided but not defined: -nope',
      'unknown argument x',
      'flag needs an argument: -grpc-address',
      '--node (or TRIBUNE_NODE) is required: name of the node',
    ]);
  });

  it.each([
    [
      'address',
      ['a:1', '10.0.0.1:8300', '[::1]:8300', 'unix:/run/a.sock'],
      ['', 'a', 'a:b', 'a:0', '::1:8300', 'a:1,b:1'],
    ],
    ['addresses', ['a:1', 'a:1, b:2'], ['a:1,', 'a:1 b:2']],
  ] as const)('name other services as %s', (format, good, bad) => {
    const specs = { to: { help: 'x', default: '', format } };
    for (const to of good) expect(readOptions(specs, ['--to', to], {})).toEqual({ to });
    for (const to of bad)
      expect(catchProblems(() => readOptions(specs, ['--to', to], {}))).toEqual([
        `--to (or TRIBUNE_TO): "${to}" is not host:port`,
      ]);
  });

  it('are refused with a variable that is none of them, except those that Kubernetes sets', () => {
    const links = { TRIBUNE_SERVICE_HOST: '10.0.0.1', TRIBUNE_PORT: 'tcp://10.0.0.1:1', TRIBUNE_PORT_1_TCP_PORT: '1' };
    expect(readOptions(SPECS, ['--node=a'], links)).toMatchObject({ node: 'a' });
    expect(catchProblems(() => readOptions(SPECS, ['--node=a'], { TRIBUNE_NODES: 'b' }))).toEqual([
      'unknown variable TRIBUNE_NODES',
    ]);
  });
});

function catchProblems(run: () => unknown): readonly string[] {
  try {
    run();
  } catch (error) {
    if (error instanceof OptionsError) return error.detail.problems;
    throw error;
  }
  return [];
}

describe('secrets', () => {
  const specs = { token: { help: 'x', default: '', isSecret: true } };

  it('come from the environment or a file, and never from arguments', () => {
    const path = join(mkdtempSync(join(tmpdir(), 'secret-')), 'token');
    writeFileSync(path, 's3cret\n');
    expect(readOptions(specs, [], { TRIBUNE_TOKEN: 'a' })).toEqual({ token: 'a' });
    expect(readOptions(specs, [], { TRIBUNE_TOKEN_FILE: path })).toEqual({ token: 's3cret' });
    rmSync(dirname(path), { recursive: true });
    expect(catchProblems(() => readOptions(specs, ['--token=s3cret'], { TRIBUNE_TOKEN_FILE: path }))).toEqual([
      '--token is a secret: set TRIBUNE_TOKEN or TRIBUNE_TOKEN_FILE',
      expect.stringMatching(/^TRIBUNE_TOKEN_FILE .*: no such file/),
    ]);
  });
});
