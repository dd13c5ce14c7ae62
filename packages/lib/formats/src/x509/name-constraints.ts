import { addressBytes } from '@tribune/platform/address-bytes';
import { bytesOf, childrenOf, contentOf, parse, tagOf, textOf, type Element } from './ber';
import { NAME_CONSTRAINTS } from './extensions';
import { extensionOf, subjectNameOf } from './issue';

/** The names in the certificates below a CA. */
export interface NamesBelow {
  /** To OpenSSL and Envoy, a constraint without a leading dot means one host. */
  readonly uriHosts?: readonly string[];
  /** To Go, it means a whole domain. */
  readonly uriDomains?: readonly string[];
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  /** The subjects of these certificates, which are in PEM, count as names. */
  readonly intermediates?: readonly string[];
}

interface Name {
  readonly tag: number;
  readonly shown: string;
  readonly isIn: (base: Element) => boolean;
}

/** These are tags of RFC 5280, 4.2.1.10 and 4.2.1.6. */
const [PERMITTED, EXCLUDED] = [0, 1];
const [DNS, DIRECTORY, URI, IP] = [2, 4, 6, 7];

/** Describes the first name that the constraints of a CA's certificate do not allow. */
export function barredName(certificate: string, below: NamesBelow): string | undefined {
  const constraints = extensionOf(certificate, NAME_CONSTRAINTS);
  if (constraints.length === 0) return undefined;
  const basesOf = (subtrees: number, tag: number): readonly Element[] =>
    childrenOf(constraints.find((one) => tagOf(one) === subtrees))
      .flatMap((subtree) => childrenOf(subtree).slice(0, 1))
      .filter((base) => tagOf(base) === tag);
  return namesIn(below).find(({ tag, isIn }) => {
    const permitted = basesOf(PERMITTED, tag);
    return (permitted.length > 0 && !permitted.some(isIn)) || basesOf(EXCLUDED, tag).some(isIn);
  })?.shown;
}

const namesIn = ({
  uriHosts = [],
  uriDomains = [],
  dnsNames = [],
  ipAddresses = [],
  intermediates = [],
}: NamesBelow): readonly Name[] => [
  ...uriHosts.map((host) => uriName(host.toLowerCase(), isHost)),
  ...uriDomains.map((host) => uriName(host.toLowerCase(), isInDomain)),
  ...dnsNames.map((name) => dnsName(name.toLowerCase())),
  ...ipAddresses.map(addressName),
  ...intermediates.map(subjectName),
];

const domainOf = (base: Element): string => Buffer.from(contentOf(base)).toString().toLowerCase();

/** A domain with a leading dot has only the names below it. */
const isInDomain = (name: string, domain: string): boolean =>
  name === domain || name.endsWith(domain.replace(/^\.?(?=.)/, '.'));

const dnsName = (name: string): Name => ({
  tag: DNS,
  shown: `the DNS name ${name}`,
  isIn: (base) => isInDomain(name, domainOf(base)),
});

const isHost = (name: string, host: string): boolean => (host.startsWith('.') ? name.endsWith(host) : name === host);

const uriName = (host: string, matches: typeof isHost): Name => ({
  tag: URI,
  shown: `the URI domain ${host}`,
  isIn: (base) => matches(host, domainOf(base)),
});

/** A constraint is a network's address, followed by its mask. */
function addressName(address: string): Name {
  const bytes = addressBytes(address)!;
  const isInRange = (range: Uint8Array): boolean =>
    range.length === 2 * bytes.length &&
    bytes.every((byte, at) => ((byte ^ range[at]!) & range[bytes.length + at]!) === 0);
  return { tag: IP, shown: `the address ${address}`, isIn: (base) => isInRange(contentOf(base)) };
}

function subjectName(certificate: string): Name {
  const parts = partsOf(parse(subjectNameOf(certificate)));
  return {
    tag: DIRECTORY,
    shown: 'the subjects of the intermediate CAs below it',
    isIn: (base) => partsOf(childrenOf(base)[0]).every((part, at) => part === parts[at]),
  };
}

/** Returns the parts of a distinguished name in a form that can be compared. */
const partsOf = (name: Element | undefined): readonly string[] =>
  childrenOf(name).map((part) => JSON.stringify(childrenOf(part).map(attributeOf).sort()));

const attributeOf = (attribute: Element): string =>
  childrenOf(attribute)
    .map((one) => textOf(one)?.trim().replace(/\s+/g, ' ').toLowerCase() ?? Buffer.from(bytesOf(one)).toString('hex'))
    .join('=');
