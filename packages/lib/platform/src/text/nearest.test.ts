import { nearest } from './nearest';

const known = ['get', 'put', 'export', 'acl'];

test.each([
  ['putt', 'put'],
  ['pt', 'put'],
  ['exprot', 'export'],
  ['PUT', 'put'],
  ['gat', 'get'],
  ['delete', undefined],
  ['', undefined],
])('%j is probably %j', (given, meant) => expect(nearest(given, known)).toBe(meant));
