import { execFileSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const PACKAGES = join(__dirname, '../../..');
const COMPONENTS = ['raft-core', 'gossip', 'catalog-api', 'dns-gateway', 'health-runner', 'launcher'];

const readme = readFileSync(join(PACKAGES, 'README.md'), 'utf8');
const listed = Array.from(readme.matchAll(/^\| \[`[\w-]+`\]\(([\w/-]+)\/README\.md\)/gm), ([, path]) => path!);

test('packages/ has only the six components and what users touch, which its README lists first', () => {
  const top = [...COMPONENTS, 'cli', 'web-ui', 'client', 'nestjs'];
  expect(listed.slice(0, top.length)).toEqual(top);
  expect(listed.filter((path) => !path.includes('/'))).toEqual(top);
});

test('packages/README.md links the README of every package once', () => {
  const manifests = globSync('{*,lib/*,dev/*}/package.json', { cwd: PACKAGES });
  expect(listed.toSorted()).toEqual(manifests.map((path) => dirname(path).replace('\\', '/')).toSorted());
  expect(listed.filter((name) => !existsSync(join(PACKAGES, name, 'README.md')))).toEqual([]);
});

test('architecture.md has the layers that the linter enforces', () => {
  const script = "console.log(JSON.stringify(require('./dev/tooling/layers.mjs').PACKAGE_LAYERS))";
  const enforced = JSON.parse(execFileSync(process.execPath, ['-e', script], { cwd: PACKAGES, encoding: 'utf8' }));
  const page = readFileSync(join(PACKAGES, '../docs/maintainers/architecture.md'), 'utf8');
  const described = page
    .match(/^\| \d, .*/gm)!
    .map((row) => Array.from(row.matchAll(/`([\w-]+)`/g), ([, name]) => name));
  expect(described).toEqual(enforced);
});
