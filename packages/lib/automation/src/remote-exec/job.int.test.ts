import { existsSync } from 'node:fs';
import { systemClock, type Clock } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { parseJobSpec, runJob } from './job';

/** The default clock stands still, so that no pause of the process ends a chunk. */
async function run(spec: object, upload = async (): Promise<void> => undefined, clock: Clock = new SimClock()) {
  const chunks: Buffer[] = [];
  const code = await runJob(parseJobSpec(JSON.stringify({ Wait: 10e9, ...spec })), {
    clock,
    signal: new AbortController().signal,
    upload: async (number, output) => {
      expect(number).toBe(chunks.length);
      chunks.push(Buffer.from(output));
      await upload();
    },
  });
  return { code, chunks, output: Buffer.concat(chunks).toString() };
}

test.each([
  [{ Command: 'echo out; exit 3' }, 3, 'out\n'],
  [{ Command: 'echo err >&2' }, 0, 'err\n'],
  [{ Args: ['echo', '$HOME; exit 1'] }, 0, '$HOME; exit 1\n'],
  [{ Args: ['no-such-program-here'] }, 255, ''],
  [{ Command: 'kill -9 $$' }, -1, ''],
  [{ Script: Buffer.from('#!/bin/sh\necho script').toString('base64') }, 0, 'script\n'],
])('%j', async (spec, code, output) => expect(await run(spec)).toMatchObject({ code, output }));

test('a script leaves no file behind', async () => {
  const { output } = await run({ Script: Buffer.from('#!/bin/sh\necho $0').toString('base64') });
  expect(output).toMatch(/rexec-.*\/script\n$/);
  expect(existsSync(output.trim())).toBe(false);
});

test('long output comes in chunks of 4 KiB, complete and in order', async () => {
  const { chunks, output } = await run({ Command: 'seq 40000' });
  expect(output).toBe(Array.from({ length: 40_000 }, (_, i) => `${i + 1}\n`).join(''));
  expect(chunks.slice(0, -1).every(({ length }) => length === 4_096)).toBe(true);
});

test('silence is reported as an empty chunk', async () => {
  const { chunks } = await run({ Command: 'sleep 0.5', Wait: 1 }, undefined, systemClock);
  expect(chunks.length).toBeGreaterThan(0);
  expect(chunks.every(({ length }) => length === 0)).toBe(true);
});

test('a job whose output cannot be stored fails', async () => {
  const gone = new Error('no session');
  await expect(run({ Command: 'seq 40000' }, () => Promise.reject(gone))).rejects.toBe(gone);
});

test.each(['null', '[]', '{"Command":1}', '{"Args":["a",1]}', '{"Script":{}}', '{"Wait":"1s"}'])('%s', (text) => {
  const isEmpty = text === 'null' || text === '[]';
  if (isEmpty) expect(parseJobSpec(text)).toMatchObject({ command: '', args: [] });
  else expect(() => parseJobSpec(text)).toThrow('the job has fields of the wrong type');
});
