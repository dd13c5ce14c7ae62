/**
 * Lets the processes of one program share its loaded modules, as those of a real machine share its pages. With a copy for each,
 * V8 would warm up every function dozens of times. Only one process runs at a time, so the shared code reaches that one's timers,
 * sockets and files through stand-ins.
 */
import { TRACK } from './collections';
import { ModuleRegistry, type NodeApi } from './module-registry';
import { isUnchanged } from './node-api';

/** These modules keep state for their whole process, so each process has its own copy. Caches of pure results can be shared. */
const WITH_PROCESS_STATE = [
  'authority/dist/vault/vault-client.js',
  'areas/snapshot/scratch.js',
  'catalog-api/dist/http/large-bodies.js',
  'consul-rpc/dist/follower/grpc-refusal.js',
  'grpc-js/build/src/subchannel-pool.js',
  'health-runner/dist/checks/http/expectations.js',
  'platform/dist/event-loop/turns.js',
  'platform/dist/http/unread-answers.js',
  'platform/dist/memory/large-buffers.js',
  'platform/dist/memory/process-memory.js',
  'platform/dist/network/inherited-sockets.js',
  'platform/dist/network/spare-descriptors.js',
  '/unix-datagram.js',
  'protocol/dist/grpc/slow-readers.js',
];

export const hasProcessState = (path: string): boolean => WITH_PROCESS_STATE.some((end) => path.endsWith(end));

interface RunningProcess {
  readonly api: NodeApi;
  require(name: string): unknown;
}

type Members = Record<string | symbol, unknown>;
type Call = (...args: unknown[]) => unknown;

export function sharedCode(first: NodeApi, running: () => RunningProcess): ModuleRegistry {
  const call =
    (name: keyof NodeApi['globals']): Call =>
    (...args) =>
      (running().api.globals[name] as Call)(...args);
  const object = (name: keyof NodeApi['globals']): object => standIn(() => running().api.globals[name]);
  const timers = ['Timeout', 'Interval', 'Immediate'] as const;
  const calls = [TRACK, ...timers.flatMap((kind) => [`set${kind}`, `clear${kind}`] as const)] as const;
  const api: NodeApi = {
    globals: {
      ...first.globals,
      ...Object.fromEntries(calls.map((name) => [name, call(name)])),
      process: object('process'),
      performance: object('performance'),
      Date: standIn(() => running().api.globals.Date, Date),
      AbortSignal: standIn(() => running().api.globals.AbortSignal, AbortSignal),
    },
    module: (name) => (isUnchanged(name) ? first.module(name) : standIn(() => running().api.module(name))),
  };
  return new ModuleRegistry(api, (path) =>
    hasProcessState(path) ? standIn(() => running().require(path)) : undefined,
  );
}

/** Even a function that a module has taken from it at load time acts for the process that calls it. */
function standIn(current: () => unknown, shape: object = {}): object {
  const members = current as () => Members;
  const calls = new Map<string | symbol, Call>();
  const get = (_: object, name: string | symbol): unknown => {
    const known = calls.get(name);
    if (known) return known;
    const member = members()[name];
    if (
      typeof member !== 'function' ||
      !/^[a-z]/.test(String(name)) ||
      Reflect.ownKeys(Object.assign({}, member)).length > 0
    )
      return member;
    return calls.set(name, (...args) => (members()[name] as Call)(...args)).get(name);
  };
  return new Proxy(shape, {
    get,
    set: (_, name, value) => Reflect.set(members(), name, value),
    has: (_, name) => name in members(),
    construct: (_, args) => Reflect.construct(current() as Call, args) as object,
    ownKeys: () => Object.keys(members()),
    getOwnPropertyDescriptor: (_, name) =>
      name in members() ? { value: get(_, name), enumerable: true, configurable: true } : undefined,
  });
}
