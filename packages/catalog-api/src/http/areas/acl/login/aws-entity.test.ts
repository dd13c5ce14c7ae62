import { detailsIn } from './aws-entity';

test('tags are read in any order, also with empty values', () => {
  const members = [
    '<Key>team</Key><Value>green</Value>',
    '\n  <Value>production</Value>\n  <Key>env</Key>\n',
    '<Key>empty</Key><Value/>',
    '<Key>blank</Key><Value></Value>',
  ].map((member) => `<member>${member}</member>`);
  const xml = `<Role><Path>/shop/</Path><Tags>${members.join('')}</Tags><Arn>arn</Arn><RoleId>id</RoleId></Role>`;
  const { path, tags } = detailsIn(xml, 'role');
  expect(path).toBe('/shop/');
  expect(Object.fromEntries(tags)).toEqual({ team: 'green', env: 'production', empty: '', blank: '' });
});
