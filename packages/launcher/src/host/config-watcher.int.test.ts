import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findFiles } from '@tribune/config';
import { silentLogger } from '@tribune/platform';
import { eventually, SimClock } from '@tribune/testkit';
import { ConfigWatcher } from './config-watcher';

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'watched-'))));
afterEach(() => rmSync(folder, { recursive: true }));

test('a changed file is noticed, also when another takes its place; the same content is no change', async () => {
  const clock = new SimClock();
  const file = join(folder, 'a.hcl');
  const write = (text: string): void => {
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file);
  };
  write('server = true');
  let changes = 0;
  const content = (): string => JSON.stringify(findFiles([file], undefined));
  const watcher = new ConfigWatcher(
    { paths: () => [file], content, changed: () => void changes++ },
    { clock, logger: silentLogger },
  );
  await watcher.start();
  const noticed = async (): Promise<void> => {
    await eventually(() => clock.pending > 0);
    clock.advance(60_000);
  };
  write('server = true');
  await noticed();
  expect(changes).toBe(0);
  write('server = false');
  while (changes === 0) await noticed();
  await watcher.stop();
  expect(changes).toBe(1);
});

test('a renewed Secret of Kubernetes is noticed, which replaces a link to a directory', async () => {
  const clock = new SimClock();
  const file = join(folder, 'tls.crt');
  const publish = (version: string): void => {
    mkdirSync(join(folder, version));
    writeFileSync(join(folder, version, 'tls.crt'), version);
    symlinkSync(version, join(folder, '..data_tmp'));
    renameSync(join(folder, '..data_tmp'), join(folder, '..data'));
  };
  publish('..first');
  symlinkSync('..data/tls.crt', file);
  const content = (): string => readFileSync(file, 'utf8');
  const seen: string[] = [];
  const watcher = new ConfigWatcher(
    { paths: () => [file], content, changed: () => void seen.push(content()) },
    { clock, logger: silentLogger },
  );
  await watcher.start();
  for (const version of ['..second', '..third']) {
    publish(version);
    await eventually(version, () => {
      clock.advance(60_000);
      return seen.includes(version);
    });
  }
  await watcher.stop();
  expect(seen).toEqual(['..second', '..third']);
});
