import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const CONFORMANCE = resolve(__dirname, '../../../dev/conformance');

/** A request that was sent to Consul. */
export interface Request {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  /** Lists whose order was not recorded: `$` is the answer itself. */
  readonly unordered?: readonly string[];
}

/** What Consul answered. Neither member: the answer was not compared. */
export interface Answer {
  readonly json?: unknown;
  readonly text?: string;
}

const FILES = ['09-connect.mjs', '22-config-entries.mjs', '23-mesh.mjs'].map((name) =>
  join(CONFORMANCE, 'cases/http', name),
);

/** The files are ES modules, which Jest cannot load. */
const PRINT_STEPS = `
  import { pathToFileURL } from 'node:url';
  const files = JSON.parse(process.argv[1]);
  const scenarios = (await Promise.all(files.map((file) => import(pathToFileURL(file))))).flatMap((one) => one.default);
  process.stdout.write(JSON.stringify(scenarios.flatMap((one) => one.steps)));
`;

export function recordings(): readonly (Request & { readonly answer: Answer })[] {
  const args = ['--input-type=module', '-e', PRINT_STEPS, JSON.stringify(FILES)];
  const requests = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as Request[];
  const answers = JSON.parse(readFileSync(join(CONFORMANCE, 'golden/dev.json'), 'utf8')) as Record<string, Answer>;
  return requests.flatMap((request) => {
    const answer = answers[request.name];
    return answer ? [{ ...request, answer }] : [];
  });
}

/** Members that differ from run to run, or that the state store adds. */
const CHANGING = new Set(['CreateIndex', 'ModifyIndex', 'Hash', 'ID', 'CreatedAt', 'UpdatedAt', 'Status']);

export function comparable(value: unknown): unknown {
  if (typeof value === 'string') return value.replace(/^-----BEGIN ([A-Z ]+)-----[^]*$/, '<pem $1>');
  if (Array.isArray(value)) return value.map(comparable);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .filter(([key, one]) => !CHANGING.has(key) && one !== undefined)
      .map(([key, one]) => [key, comparable(one)]),
  );
}
