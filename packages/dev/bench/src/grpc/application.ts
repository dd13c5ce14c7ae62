export const VALUE = Buffer.alloc(100, 'x');
export const PREFIX = 'bench/';

/** What an application does through one interface of one agent. Every call throws unless it has had its effect. */
export interface Application {
  read(key: string): Promise<void>;
  write(key: string, value: Buffer): Promise<void>;
  lockAndUnlock(key: string): Promise<void>;
  /** Watches a key on a new connection, and passes on the bytes that arrive. The returned function closes the connection. */
  watch(key: string, received: (bytes: Buffer) => void): () => void;
  close(): void;
}

export interface Endpoint {
  readonly port: number;
  readonly ca: Buffer;
  readonly token: string;
}
