export interface Form {
  readonly name: string;
  readonly address: string;
  readonly port: string;
  readonly tags: string;
  /** Of the check; '' for none. */
  readonly url: string;
}

export const EMPTY: Form = { name: '', address: '', port: '', tags: '', url: '' };

const PORT_MAX = 65_535;
const INTERVAL = '10s';

export const portProblem = ({ port }: Form): string | undefined =>
  /^\d*$/.test(port.trim()) && Number(port) <= PORT_MAX ? undefined : `A whole number up to ${PORT_MAX}`;

export const urlProblem = ({ url }: Form): string | undefined =>
  url.trim() === '' || /^https?:\/\/[^/]/.test(url.trim()) ? undefined : 'Must begin with http:// or https://';

/** The body of `PUT /v1/agent/service/register`. */
export function registrationOf({ name, address, port, tags, url }: Form): object {
  const names = tags.split(/[\s,]+/).filter(Boolean);
  return {
    Name: name.trim(),
    ...(address.trim() !== '' && { Address: address.trim() }),
    ...(port.trim() !== '' && { Port: Number(port) }),
    ...(names.length > 0 && { Tags: names }),
    ...(url.trim() !== '' && { Check: { HTTP: url.trim(), Interval: INTERVAL } }),
  };
}
