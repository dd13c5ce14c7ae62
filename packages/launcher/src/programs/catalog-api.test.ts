import { readOptions } from '@tribune/platform';
import { commandLineSpecs, readCommandLine } from './catalog-api';

test('all invalid flags are reported at once', () => {
  const required = ['--node=n1', '--state-address=x:1', '--membership-address=x:2', '--agent-address=x:3'];
  const wrong = ['--http-address=nowhere', '--view=some', '--log-level=loud', '--http-max-conns-per-client=-1'];
  expect(() => readCommandLine(readOptions(commandLineSpecs, [...required, ...wrong], {}))).toThrow(
    [
      '--http-address: nowhere is not host:port',
      '--http-max-conns-per-client: -1 is not a non-negative integer',
      '--view: some is none of all, on-demand',
      '--log-level: loud is none of trace, debug, info, warn, error',
    ].join('\n'),
  );
});
