import { callHandler } from './handlers';

const call = (script: string) =>
  callHandler({ kind: 'script', command: 'sh', args: ['-c', script] }, '7', 'data', new AbortController().signal);

test('a handler reads /dev/stdin', async () => {
  expect(await call('cat /dev/stdin; echo " $CONSUL_INDEX" >/dev/stderr')).toBe('data 7\n');
});

test('a handler has ended although its background program still runs', async () => {
  const pid = Number(await call('sleep 1000 & echo $!'));
  expect(pid).toBeGreaterThan(1);
  expect(process.kill(pid, 'SIGKILL')).toBe(true);
});
