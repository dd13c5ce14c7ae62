import { defaultIntentionOf, isAllowedByDefault, type DefaultIntention } from '@tribune/model';
import type { View } from '@tribune/state-store';
import type { Call } from './call';
import type { CatalogApiOptions } from '../wiring/options';

/** A client can send this header, too, but that only makes its own response stricter. */
const HEADER = 'x-tribune-default-intention';
const DENYING: readonly string[] = [HEADER, 'deny'];

type Settings = Pick<CatalogApiOptions, 'defaultIntentionPolicy' | 'aclDefaultPolicy'>;

const ownDefault = (
  { defaultIntentionPolicy, aclDefaultPolicy }: Settings,
  otherwise: DefaultIntention,
): DefaultIntention =>
  defaultIntentionOf({ defaultIntentionPolicy, accessControl: { defaultPolicy: aclDefaultPolicy ?? otherwise } });

/** Returns the headers that tell a server the default of the agent that forwards a request. */
export const meshDefaultHeaders = (settings: Settings): readonly string[] =>
  ownDefault(settings, 'allow') === 'deny' ? DENYING : [];

/** The default of the proxies at the agent that a client has asked. */
export interface AskedDefault {
  /** A cached response that depends on the default needs this in its key. */
  readonly variant: string;
  /** A query calls it when it is evaluated, because a client agent learns its server's default together with the rows. */
  isAllowed(): boolean;
}

/** Collects the defaults of this agent, of its server, and of an agent that has forwarded the request. */
export class MeshDefault {
  private readonly own: DefaultIntention;

  constructor(
    settings: Settings,
    private readonly access: { readonly defaultPolicy: DefaultIntention },
    private readonly view: Pick<View, 'serverIntentionPolicy' | 'isPartial'>,
  ) {
    this.own = ownDefault(settings, access.defaultPolicy);
  }

  /** Undefined on a server, and while no server has announced one. */
  get announced(): View['serverIntentionPolicy'] {
    return this.view.serverIntentionPolicy;
  }

  /** This is a client agent whose server has not announced its default, which can be stricter. */
  get isUnknown(): boolean {
    return this.view.isPartial === true && this.announced === undefined;
  }

  for(call: Call): AskedDefault {
    const forwarded = call.header(HEADER) === undefined ? undefined : 'deny';
    return {
      variant: `${forwarded} ${this.announced}`,
      isAllowed: () => isAllowedByDefault(this.own, forwarded, this.ofServer),
    };
  }

  /** Only an agent with the same `acl.default_policy` as its server responds itself. */
  private get ofServer(): DefaultIntention | undefined {
    return this.announced === 'acl' ? this.access.defaultPolicy : this.announced;
  }
}
