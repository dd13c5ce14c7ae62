const LENGTH_MAX = 255;

/** Labels of 1 to 63 characters. Any character may occur in them, also `*`. */
export const isDomainName = (name: string): boolean =>
  name.length <= LENGTH_MAX && /^(?:[^.]{1,63}\.)*[^.]{1,63}\.?$/.test(name);

/** Whether a `*` stands elsewhere than for the whole first label. */
export const hasInnerWildcard = (host: string): boolean => host.replace(/^\*\./, '').includes('*');
