import { withoutPort } from '../../live/address-text';

export interface Form {
  readonly name: string;
  /** '' for the name. */
  readonly id: string;
  readonly address: string;
  readonly port: string;
  readonly tags: string;
  /** Of the check; '' for none. */
  readonly url: string;
}

export const EMPTY: Form = { name: '', id: '', address: '', port: '', tags: '', url: '' };

const PORT_MAX = 65_535;
const INTERVAL = '10s';

export const portProblem = ({ port }: Form): string | undefined =>
  /^\d*$/.test(port.trim()) && Number(port) <= PORT_MAX ? undefined : `A whole number up to ${PORT_MAX}`;

export const urlProblem = ({ url }: Form): string | undefined =>
  url.trim() === '' || /^https?:\/\/[^/]/.test(url.trim()) ? undefined : 'Must begin with http:// or https://';

/** Browsers take these for steps in a path, however they are encoded, so no page or request can name them. */
export const isPathStep = (name: string): boolean => name === '.' || name === '..';

export const nameProblem = (name: string): string | undefined =>
  isPathStep(name.trim()) ? 'Must be more than dots' : undefined;

export function addressProblem({ address }: Form): string | undefined {
  const host = address.trim();
  if (withoutPort(host) !== host) return 'Put the port into its own field';
  const isHost = /^[\p{L}\p{N}_.-]*$/u.test(host) || URL.canParse(`http://[${host}]`);
  return isHost ? undefined : 'An IP address or a host name';
}

/** Returns the first problem, with its field. */
export function formProblem(form: Form): string | undefined {
  const problems = {
    Name: form.name.trim() === '' ? 'Must not be empty' : nameProblem(form.name),
    ID: nameProblem(form.id),
    Address: addressProblem(form),
    Port: portProblem(form),
    URL: urlProblem(form),
  };
  return Object.entries(problems)
    .find(([, problem]) => problem)
    ?.join(': ');
}

/** The body of `PUT /v1/agent/service/register`. */
export function registrationOf({ name, id, address, port, tags, url }: Form): object {
  const names = tags.split(/[\s,]+/).filter(Boolean);
  return {
    Name: name.trim(),
    ...(id.trim() !== '' && { ID: id.trim() }),
    ...(address.trim() !== '' && { Address: address.trim() }),
    ...(port.trim() !== '' && { Port: Number(port) }),
    ...(names.length > 0 && { Tags: names }),
    ...(url.trim() !== '' && { Check: { HTTP: url.trim(), Interval: INTERVAL } }),
  };
}
