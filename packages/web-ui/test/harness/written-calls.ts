import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { BrowserContext, Response } from 'playwright-core';

/** It has a line such as `PUT /v1/kv/a` for each write of a page that has succeeded in the last run of this test file. */
const recordOf = (testFile: string): string =>
  join(__dirname, '../../dist/tests/writes', `${basename(dirname(testFile))}-${basename(testFile)}.txt`);

const begun = new Set<string>();

export function recordWrites(context: BrowserContext): void {
  // Jest's environment names the file, also where several run as one group.
  const file = recordOf((globalThis as any).runningTest.file);
  mkdirSync(dirname(file), { recursive: true });
  if (!begun.has(file)) writeFileSync(file, '');
  begun.add(file);
  context.on('response', (response) => void record(response, file));
}

export const writesOf = (testFile: string): readonly string[] =>
  existsSync(recordOf(testFile)) ? readFileSync(recordOf(testFile), 'utf8').split('\n') : [];

async function record(response: Response, file: string): Promise<void> {
  const method = response.request().method();
  if (method === 'GET' || !response.ok()) return;
  // A check-and-set that fails has the status 200, too. The body is gone if the page has been left.
  const body = await response.text().catch(() => '');
  if (body.trim() !== 'false') appendFileSync(file, `${method} ${new URL(response.url()).pathname}\n`);
}
