import { DATACENTERS_MAX, passedBy, type PassedAnswer, type PassedCall } from '@tribune/pipeline/forwarding';
import { serverError } from '@tribune/platform/http-error';
import { RemoteWrites } from './remote-writes';

export interface PrimaryDatacenterOptions {
  readonly datacenter: string;
  readonly primaryDatacenter?: string;
  /** `acl.enable_token_replication` */
  readonly replicatesTokens?: boolean;
}

/** The datacenter that has the access tokens, and where what all datacenters share is written. */
export class PrimaryDatacenter {
  readonly name: string;
  /** It is this one. */
  readonly isHere: boolean;

  constructor(
    private readonly options: PrimaryDatacenterOptions,
    private readonly remote: RemoteWrites,
    private readonly replicationToken: () => string,
  ) {
    const { datacenter, primaryDatacenter = datacenter } = options;
    this.name = primaryDatacenter;
    this.isHere = primaryDatacenter === datacenter;
  }

  /** Whether this datacenter has all tokens, so that it can have some of its own. */
  get hasTokensHere(): boolean {
    return this.isHere || (this.options.replicatesTokens === true && this.replicationToken() !== '');
  }

  requireTokensHere(): void {
    if (!this.hasTokensHere) throw serverError('Token replication is required for auth methods to function');
  }

  /** The answer of the primary datacenter to this request, whichever datacenter that names. */
  answer(call: PassedCall, body: Buffer = NO_BODY): Promise<PassedAnswer> {
    if (passedBy(call, this.options.datacenter).length >= DATACENTERS_MAX) throw serverError('No path to datacenter');
    return this.remote.pass(call, this.name, body, call.url.replace(NAMED, '$1'));
  }
}

const NAMED = /([?&])(?:dc|datacenter)=[^&]*/g;
const NO_BODY = Buffer.alloc(0);
