import { firstHop, hopAfter } from './hop';

function after(url, location) {
  const first = firstHop({ url, method: 'GET', header: { Authorization: ['key'] }, body: '' });
  return hopAfter(first, first, 302, location).sent;
}

test.each([
  ['http://EU.shop.test:81/', ['key']],
  ['http://myshop.test/', undefined],
  ['http://test/', undefined],
  ['//shop.test.example/', undefined],
])('after a redirect from shop.test to %s, the credentials are %j', (location, authorization) => {
  expect(after('http://shop.test/', location).authorization).toEqual(authorization);
});

test.each([
  ['https://other.test/', 'https://shop.test/a'],
  ['http://other.test/', undefined],
])('the referrer for %s is %s', (location, referer) => {
  expect(after('https://me:word@shop.test/a?key=word', location).referer).toBe(referer);
});
