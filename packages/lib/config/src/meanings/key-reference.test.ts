import { keyReference } from './key-reference';

const { topics, others } = keyReference();
const rows = topics.flatMap((topic) => topic.rows);

test('every key that has an effect has a meaning in config/meanings', () => {
  const unexplained = others.filter(({ leaf }) => leaf.support.kind === 'served' && leaf.replacedBy === undefined);
  expect(unexplained.map(({ key }) => key)).toEqual([]);
});

test('every meaning belongs to a key, or to a field of one', () => {
  const keys = rows.filter(({ leaf }) => leaf).map(({ key }) => key);
  const unknown = rows.filter(({ key, leaf }) => !leaf && !keys.some((parent) => key.startsWith(`${parent}.`)));
  expect(unknown.map(({ key }) => key)).toEqual([]);
});

test('a key that ignores only some values is not listed as without effect', () => {
  expect(rows.map(({ key }) => key)).toContain('connect.ca_provider');
  expect(others.map(({ key }) => key)).not.toContain('connect.ca_provider');
});
