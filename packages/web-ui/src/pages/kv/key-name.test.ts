import { nameProblem, requireName } from './key-name';

test.each(['a', 'a/', 'a/b', '.env', 'a/.b/c..', 'a/.../b', 'a b/ç'])('%j is a name', (name) =>
  expect(nameProblem(name)).toBeUndefined(),
);

test.each(['', '/', '/cfg/x', 'dbl//x', 'ren//', 'dots/./y', 'dots/sub/../esc', './a', 'a/.', '..'])(
  '%j is refused',
  (name) => expect(() => requireName(name)).toThrow(/name/),
);
