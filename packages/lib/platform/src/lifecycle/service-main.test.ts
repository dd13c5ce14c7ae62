import { CodedError } from '../errors/coded-error';
import { endProcess } from './process';
import { runService } from './service-main';

jest.mock('./process');

afterEach(() => jest.restoreAllMocks());

/** Standard error and exit code of a service that fails with `error`. */
async function failing(error: unknown): Promise<readonly [string, unknown]> {
  let said = '';
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => ((said += String(text)), true));
  const ended = new Promise((resolve) => jest.spyOn(process, 'exit').mockImplementation(resolve as never));
  runService(() => Promise.reject(error));
  const code = await ended;
  return [said, code];
}

test('all option errors are printed, one per line', async () => {
  const error = new CodedError({ code: 'X', problems: ['--a: is missing', '--b: is no number'] }, 'two problems');
  expect(await failing(error)).toEqual(['--a: is missing\n--b: is no number\n', 1]);
});

test.each([
  [new CodedError({ code: 'X' }, 'the port is taken'), 'the port is taken\n'],
  [new Error('no such folder'), 'no such folder\n'],
])('%s is printed', async (error, said) => {
  expect(await failing(error)).toEqual([said, 1]);
});

test('a folder that cannot be written to is named', async () => {
  const error = Object.assign(new Error(), { code: 'EACCES', syscall: 'mkdir', path: '/data/checks' });
  expect(await failing(error)).toEqual(['mkdir /data/checks: permission denied\n', 1]);
});

test('stops once, even after several signals, and ends when that is done', async () => {
  const before = process.listeners('SIGTERM');
  let done!: () => void;
  const stop = jest.fn(() => new Promise<void>((resolve) => (done = resolve)));
  runService(async (onShutdown) => onShutdown(stop));
  const [handler] = process.listeners('SIGTERM').filter((listener) => !before.includes(listener));
  (handler as () => void)();
  (handler as () => void)();
  expect(stop).toHaveBeenCalledTimes(1);
  expect(endProcess).not.toHaveBeenCalled();
  done();
  await new Promise((resolve) => setImmediate(resolve));
  expect(endProcess).toHaveBeenCalledWith(0);
  process.off('SIGTERM', handler!).off('SIGINT', handler!);
});
