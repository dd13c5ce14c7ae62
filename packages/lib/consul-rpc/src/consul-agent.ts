/** An agent of Consul that is connected: a client of this datacenter, or a server of another one. */
export interface ConsulAgent {
  /** Its name in the LAN pool; its address while it is not known there. */
  readonly node: string;
  readonly address: string;
  /** That of a server; absent for clients. */
  readonly datacenter?: string;
}
