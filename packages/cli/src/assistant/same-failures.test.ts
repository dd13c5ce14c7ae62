import { withSameFailuresJoined } from './same-failures';

const failing = (at, database) => ({
  Name: `s${at}`,
  Reason: { Address: `10.0.0.${at}`, Output: `GET 10.0.0.${at}:80: dial ${database}: refused after ${at}.5ms` },
});

test('services with the same failure share a row, and others keep theirs', () => {
  const others = [failing(9, '10.9.0.6:5432'), { Name: 'healthy' }];
  const same = [1, 2, 3, 4, 5].map((at) => failing(at, '10.9.0.5:5432'));
  expect(withSameFailuresJoined([...others, ...same])).toEqual([
    { SameFailure: same[0].Reason.Output, ServiceCount: 5, Services: ['s1', 's2', 's3', 's4', 's5'] },
    ...others,
  ]);
});
