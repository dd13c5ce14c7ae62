// It reads what the other browser tests have recorded, so it runs after them.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { httpApi } from '../../lib/http-api/src/operations';
import { writesOf } from './harness/written-calls';

const HOME = join(__dirname, '..');
const OPERATIONS = Object.keys(httpApi);
/** The name of an operation in quotes, unless it is the argument of a type. */
const WRITING_CALL = /(?<!<)['`]((?:PUT|POST|PATCH|DELETE) \/[^'`]*)['`]/g;

const filesLike = (pattern: string): readonly string[] => globSync(pattern, { cwd: HOME });

/** A variable in a name, as in `PUT /v1/key-change/${step}/{key}`, stands for all operations that fit. */
function operationsNamed(name: string): readonly string[] {
  const pattern = new RegExp(
    `^${name
      .split(/\$\{[^}]*\}/)
      .map(RegExp.escape)
      .join('[^/]+')}$`,
  );
  const found = OPERATIONS.filter((one) => pattern.test(one));
  return found.length > 0 ? found : [name];
}

/** Of the operations that fit a request, the one with the most fixed characters serves it. */
function operationOf(request: string): string | undefined {
  const fixedParts = (name: string): readonly string[] => name.split(/\{\w+\}/);
  const fits = (name: string): boolean =>
    new RegExp(`^${fixedParts(name).map(RegExp.escape).join('.*')}$`).test(request);
  return OPERATIONS.filter(fits).toSorted((a, b) => fixedParts(b).join('').length - fixedParts(a).join('').length)[0];
}

test('every writing call of the web UI has succeeded in a browser test', () => {
  const sources = filesLike('src/**/*.{ts,tsx}').filter((path) => !path.includes('.test.'));
  const names = sources.flatMap((path) => [...readFileSync(join(HOME, path), 'utf8').matchAll(WRITING_CALL)]);
  const offered = new Set(names.flatMap(([, name]) => operationsNamed(name!)));
  const made = new Set([...new Set(filesLike('test/**/*.ui.test.ts').flatMap(writesOf))].map(operationOf));
  expect(offered).toContain('PUT /v1/kv/{key}');
  expect([...offered.difference(made)].sort()).toEqual([]);
});
