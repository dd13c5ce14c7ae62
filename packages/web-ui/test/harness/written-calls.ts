import { appendFileSync, mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { BrowserContext, Response } from 'playwright-core';

/** Has a file for each test file, with a line such as `PUT /v1/kv/a` for each write of a page that has succeeded. */
export const WRITES_FOLDER = join(__dirname, '../../dist/tests/writes');

export function recordWrites(context: BrowserContext): void {
  const file = join(WRITES_FOLDER, `${basename(expect.getState().testPath!)}.txt`);
  mkdirSync(WRITES_FOLDER, { recursive: true });
  context.on('response', (response) => void record(response, file));
}

async function record(response: Response, file: string): Promise<void> {
  const method = response.request().method();
  if (method === 'GET' || !response.ok()) return;
  // A check-and-set that fails has the status 200, too. The body is gone if the page has been left.
  const body = await response.text().catch(() => '');
  if (body.trim() !== 'false') appendFileSync(file, `${method} ${new URL(response.url()).pathname}\n`);
}
