import type { ChildProcess, IOType } from 'node:child_process';
import type { Cluster } from 'node:cluster';
import { reportMissingInternal } from '@tribune/platform';
import { shareListeners } from './shared-listeners';

export interface WorkerOptions {
  readonly serialization: 'advanced';
  readonly stdio: (IOType | 'ipc' | number)[];
  readonly execArgv: string[];
  readonly env: NodeJS.ProcessEnv;
}

/** These are the fields of the messages with which Node's cluster passes a connection to a worker, which acknowledges it. */
interface ClusterMessage {
  readonly act?: string;
  readonly seq?: number;
  readonly ack?: number;
}

interface ConnectionHandle {
  close(): void;
}

/**
 * Starts a worker of Node's cluster: this process opens the ports, and gives each connection to one of the workers in turn. That
 * works in all versions of Node, and with Unix sockets.
 */
export function forkWorker(exec: string, args: string[], { env, ...options }: WorkerOptions): ChildProcess {
  const cluster = require('node:cluster') as Cluster;
  cluster.setupPrimary({ ...options, exec, args, silent: false });
  // The worker repeats the errors of its process, which the caller follows.
  const clusterWorker = cluster.fork(env).on('error', () => undefined);
  const { process: worker } = clusterWorker;
  let isUnderstood = false;
  worker.prependOnceListener('internalMessage', ({ act }: ClusterMessage) => (isUnderstood = act === 'online'));
  clusterWorker.once('online', () => {
    if (isUnderstood) closeUnacknowledgedConnections(worker);
    else
      reportMissingInternal(
        "the cluster's message format",
        'a connection can hang if its worker dies before accepting it',
      );
  });
  shareListeners(clusterWorker);
  // Node omits this event if the worker dies while a connection is in transit, and would go on giving it connections of other ports.
  worker.once('close', () => worker.emit('disconnect'));
  return worker;
}

/** Node keeps a connection open until the worker acknowledges it. If the worker dies first, the client would wait forever. */
function closeUnacknowledgedConnections(worker: ChildProcess): void {
  if (!worker.connected) return;
  const inTransit = new Map<number | undefined, ConnectionHandle>();
  const send = worker.send.bind(worker) as (...args: unknown[]) => boolean;
  worker.send = (message: unknown, ...others: unknown[]): boolean => {
    const { act, seq } = message as ClusterMessage;
    if (act === 'newconn') inTransit.set(seq, others[0] as ConnectionHandle);
    return send(message, ...others);
  };
  worker.on('internalMessage', ({ ack }: ClusterMessage) => inTransit.delete(ack));
  worker.once('close', () => inTransit.forEach((connection) => connection.close()));
}
