import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const PACKAGES = join(__dirname, '../../..');
const COMPONENTS = ['raft-core', 'gossip', 'catalog-api', 'dns-gateway', 'health-runner', 'launcher'];

const readme = readFileSync(join(PACKAGES, 'README.md'), 'utf8');
const listed = Array.from(readme.matchAll(/^\| \[`([\w-]+)`\]\(\1\/README\.md\)/gm), ([, name]) => name!);

test('packages/README.md lists the six components first', () => {
  expect(listed.slice(0, COMPONENTS.length)).toEqual(COMPONENTS);
});

test('packages/README.md links the README of every package once', () => {
  const packages = readdirSync(PACKAGES).filter((name) => existsSync(join(PACKAGES, name, 'package.json')));
  expect(listed.toSorted()).toEqual(packages.toSorted());
  expect(listed.filter((name) => !existsSync(join(PACKAGES, name, 'README.md')))).toEqual([]);
});
