import { EMPTY, formProblem, portProblem, registrationOf, urlProblem } from './registration';

test('leaves out what was not filled in', () => {
  expect(registrationOf({ ...EMPTY, name: ' web ' })).toEqual({ Name: 'web' });
  const form = {
    name: 'web',
    id: 'web-2',
    address: '10.0.0.1',
    port: '80',
    tags: 'v1, blue',
    url: 'http://10.0.0.1/healthz',
  };
  expect(registrationOf(form)).toEqual({
    ...{ Name: 'web', ID: 'web-2', Address: '10.0.0.1', Port: 80, Tags: ['v1', 'blue'] },
    Check: { HTTP: 'http://10.0.0.1/healthz', Interval: '10s' },
  });
});

test.each(['', '80', '65535'])('port %j is valid', (port) => expect(portProblem({ ...EMPTY, port })).toBeUndefined());
test.each(['-1', '80a', '65536'])('port %j is not', (port) => expect(portProblem({ ...EMPTY, port })).toMatch(/65535/));
test('the check needs a URL', () => {
  expect(urlProblem({ ...EMPTY, url: 'localhost:80' })).toMatch(/http/);
  expect(urlProblem({ ...EMPTY, url: 'https://localhost' })).toBeUndefined();
});

test.each([
  [{ address: 'fd00::1' }, undefined],
  [{ address: 'db.internal' }, undefined],
  [{ address: '10.0.0.1:80' }, 'Address: Put the port into its own field'],
  [{ address: 'http://db' }, 'Address: An IP address or a host name'],
  [{ name: '..' }, 'Name: Must be more than dots'],
  [{ name: ' ' }, 'Name: Must not be empty'],
  [{ id: '.' }, 'ID: Must be more than dots'],
])('the form %j has the problem %j', (given, problem) =>
  expect(formProblem({ ...EMPTY, name: 'web', ...given })).toBe(problem),
);
