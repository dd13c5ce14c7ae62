import { NETWORK } from '../soak';
import type { Links } from './links';
import { NamespaceLinks } from './namespace-links';
import { ProxiedLinks } from './proxied-links';

/** Returns the network that this run has chosen, for this many agents. */
export const chosenLinks = (agents: number): Links =>
  NETWORK === 'namespaces' ? new NamespaceLinks(agents) : new ProxiedLinks();
