import type { Address } from '@tribune/http-api';

/** A token that asks. Its name is shown, and is never a secret. */
export interface Caller {
  readonly name: string;
  readonly secret: string;
}

export interface HttpQuestion {
  readonly kind: 'http';
  readonly address: Address;
  readonly caller: Caller;
  /** The paths of the fields that together name a record in a list of the response. */
  readonly identity: readonly string[];
  /** Consul may answer from another datacenter or a peer. */
  readonly mayFailOver?: boolean;
}

export interface DnsQuestion {
  readonly kind: 'dns';
  readonly name: string;
  readonly type: 'A' | 'AAAA' | 'SRV' | 'TXT' | 'PTR';
  readonly mayFailOver?: boolean;
  /** It is a prepared query that may read the services of a peer. */
  readonly readsPeer?: boolean;
}

export type Question = HttpQuestion | DnsQuestion;

/** A response in a form that does not depend on the order of its records. */
export interface Answer {
  /** The status of HTTP, or the response code of DNS. */
  readonly status: string;
  /** The text of an HTTP error. It is shown, but not compared. */
  readonly error?: string;
  readonly records: ReadonlyMap<string, unknown>;
  /** The records are a random choice among more. */
  readonly isSample?: boolean;
}

/** One of the two programs. */
export type Respondent = (question: Question) => Promise<Answer>;

export function questionText(question: Question): string {
  if (question.kind === 'dns') return `DNS ${question.name} ${question.type}`;
  const { address, caller } = question;
  const query = Object.entries(address.query).map(([name, value]) =>
    value === true ? name : `${name}=${String(value)}`,
  );
  const url = [address.path, query.join('&')].filter((part) => part !== '').join('?');
  return `GET ${url}${caller.name && ` as ${caller.name}`}`;
}
