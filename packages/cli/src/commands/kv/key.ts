import { CommandError } from '../../errors/command-error';

/** Removes one leading slash: `/a` reads `a`. */
export const withoutSlash = (key: string): string => (key.startsWith('/') ? key.slice(1) : key);

export function refuseLeadingSlash(key: string): void {
  if (key.startsWith('/'))
    throw new CommandError(`Error! Failed writing data: Invalid key. Key must not begin with a '/': ${key}`);
}

/** A pattern with a repeated group would overflow the stack on a large value. */
const isBase64 = (text: string): boolean => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);

/** Strict, as Go's decoder; line breaks are allowed. Undefined when it is none. */
export function decodeBase64(text: string): Buffer | undefined {
  const plain = text.replace(/[\r\n]/g, '');
  return isBase64(plain) ? Buffer.from(plain, 'base64') : undefined;
}
