/** Costs are whole microseconds of CPU time, into which bytes are converted. Every request costs this much. */
export const REQUEST_COST = 25;
/** The bytes of a request are stored and replicated, while those of a response are only sent. */
const COST_PER_REQUEST_BYTE = 1 / 40;
const COST_PER_RESPONSE_BYTE = 1 / 1_000;
/** A request with a body is most often a write, which the leader replicates and every server applies. */
const BODY_COST = 50;
/** A longer body is refused or streamed. */
const REQUEST_BYTES_MAX = 1 << 20;

/** Returns the part of a request's cost that is known when it arrives. */
export const costOfRequest = (bytes: number): number =>
  bytes === 0
    ? REQUEST_COST
    : REQUEST_COST + BODY_COST + Math.floor(Math.min(bytes, REQUEST_BYTES_MAX) * COST_PER_REQUEST_BYTE);

/** Says where a request comes from. */
export interface Origin {
  /** The agent that took the request. */
  readonly node: string;
  /** The client's address, or '' for what the agent does by itself. */
  readonly address: string;
}

/** The unit that gets a share: a known token, or a machine that sends none or an unknown one. */
export class Client {
  readonly accounts = new Map<string, Account>();
  readonly machines = new Map<string, Machine>();
  /** The number of its machines that have a load. */
  loadedMachines = 0;
  /** The account of its last request, which is most often that of the next one. */
  last: Account | undefined;
  /** The sum of its accounts' loads. */
  load = 0;
  /** The token's public name, once it is known. */
  accessor: string | undefined;

  constructor(
    readonly key: string,
    /** The secret, or '' for a machine. */
    readonly token: string,
  ) {}
}

/** The part of a client at one address or agent. The machines of a token share what the token gets. */
export class Machine {
  /** The sum of its accounts' loads, and their number. */
  load = 0;
  accounts = 0;

  constructor(
    readonly client: Client,
    readonly name: string,
  ) {}
}

/** The requests of one client from one machine for one route. */
export class Account implements Origin {
  readonly client: Client;
  readonly node: string;
  readonly address: string;
  /** The weights of its requests in progress: those that began in this period, and those of the period before. */
  young = 0;
  old = 0;
  /** The weights of the requests that have ended in this turn of the event loop. */
  ended = 0;
  /** What a request has recently cost beyond {@link costOfRequest}. */
  expected = 0;
  /** What has been spent since a request last ended. */
  unsettled = 0;
  /** Recent cost and recent requests. Both fade with time. */
  spent = 0;
  requests = 0;

  constructor(
    readonly machine: Machine,
    readonly key: string,
    { node, address }: Origin,
    /** An HTTP method, or the name of another interface. */
    readonly verb: string,
    readonly route: string,
  ) {
    this.client = machine.client;
    this.node = node;
    this.address = address;
  }

  get load(): number {
    return this.young + this.old + this.ended;
  }

  /** Adds CPU time, also that which a blocking query causes while it waits. */
  spendMs(ms: number): void {
    this.spend(ms * 1_000);
  }

  /** Adds the bytes of a request that did not announce them. */
  spendRequestBytes(bytes: number): void {
    this.spend(bytes * COST_PER_REQUEST_BYTE);
  }

  spendResponseBytes(bytes: number): void {
    this.spend(bytes * COST_PER_RESPONSE_BYTE);
  }

  private spend(cost: number): void {
    this.unsettled += cost;
    this.spent += cost;
  }
}
