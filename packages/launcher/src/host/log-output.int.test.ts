import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { eventually } from '@tribune/testkit';
import { openLog } from './log-output';

const options = {
  ...({ level: 'info', json: false, file: '', syslogFacility: undefined } as const),
  ...{ rotateBytes: 0, rotateMs: 0, rotateFilesMax: 0 },
} as const;
const LINE = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z \[WARN\]  agent\.raft: late: ms=5\n$/;

test('writes text unless log_json is set, also when the output is no terminal', () => {
  const text = new PassThrough({ encoding: 'utf8' });
  openLog(options, text).child('raft').warn('late', { ms: 5 });
  expect(text.read()).toMatch(LINE);
  const json = new PassThrough({ encoding: 'utf8' });
  openLog({ ...options, json: true }, json)
    .child('raft')
    .warn('late', { ms: 5 });
  expect(JSON.parse(json.read())).toMatchObject({
    '@level': 'warn',
    '@module': 'agent.raft',
    '@message': 'late',
    ms: 5,
  });
});

test('a log file gets the same lines; a full one is renamed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'log-'));
  const logger = openLog({ ...options, file: `${folder}/`, rotateBytes: 1 }, new PassThrough().resume());
  logger.child('raft').warn('late', { ms: 5 });
  logger.child('raft').warn('late', { ms: 5 });
  const contents = (): string[] => readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
  await eventually(() => contents().filter((text) => text !== '').length >= 2);
  expect(readdirSync(folder).sort()).toEqual([expect.stringMatching(/^consul-\d+\.log$/), 'consul.log']);
  for (const text of contents()) expect(text).toMatch(LINE);
  rmSync(folder, { recursive: true });
});
