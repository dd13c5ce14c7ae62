/**
 * Why a key or prefix has no address in the HTTP API, which reads `a//b` and `a/./b` as `a/b`. Only a transaction can write such a
 * name, and every other request for it would reach another key.
 */
export function nameProblem(name: string): string | undefined {
  if (name.startsWith('/')) return 'must not begin with a slash';
  if (name.includes('//')) return 'must not contain two slashes in a row';
  return /(^|\/)\.\.?(\/|$)/.test(name) ? 'must not have "." or ".." as a part' : undefined;
}

/** Throws an error unless a key that is written under this name can be found under it. */
export function requireName(key: string): void {
  if (key === '') throw new Error('Enter a name.');
  const problem = nameProblem(key);
  if (problem) throw new Error(`The name ${key} ${problem}`);
}
