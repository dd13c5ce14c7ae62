import { readFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { TRACK, withTracking } from './collections';

/** The globals through which a module could reach real time, randomness, the network or the real process. */
const GLOBALS = [
  ...['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate'],
  ...['Date', 'performance', 'AbortSignal', 'Math', 'crypto', 'process', 'fetch'],
  TRACK,
] as const;

export interface NodeApi {
  readonly globals: Record<(typeof GLOBALS)[number], unknown>;
  /** Replaces one of Node's modules, or a native library. */
  module(name: string): unknown;
}

interface Module {
  exports: unknown;
}

type Body = (exports: unknown, require: unknown, module: Module, filename: string, dirname: string) => void;
type BodyWith = (globals: NodeApi['globals']) => Body;

/** All registries share the compiled code of a file, but each runs it. */
interface Source {
  readonly script: Script;
  readonly require: NodeJS.Require;
  readonly resolved: Map<string, string>;
}

/** These libraries would reach the real disk and the real kernel. */
const NATIVE = new Set(['level', 'koffi']);

const sources = new Map<string, Source>();
/** The code that processes run instead of the files at these paths. */
const edited = new Map<string, string>();

/** Changes a module for the processes that start from now on. Returns what undoes that. */
export function editModule(path: string, edit: (code: string) => string): () => void {
  edited.set(path, edit(codeOf(path)));
  sources.delete(path);
  return () => void (edited.delete(path) && sources.delete(path));
}

const codeOf = (path: string): string => edited.get(path) ?? readFileSync(path, 'utf8');

const nameOf = (path: string): string => path.replace(/.*\/(node_modules|packages(\/lib|\/dev)?)\//, '');

/** Of the libraries, only grpc-js has timers and sockets. The others only compute, so one copy serves all processes. */
const isShared = (path: string): boolean =>
  !/\.c?js$/.test(path) || (path.includes('/node_modules/') && !path.includes('/node_modules/@grpc/grpc-js/'));

/** The modules of one simulated process, or those that several share. */
export class ModuleRegistry {
  private readonly modules = new Map<string, Module>();

  /** @param elsewhere returns the exports of a module that another registry has */
  constructor(
    private readonly api: NodeApi,
    private readonly elsewhere?: (path: string) => unknown,
  ) {}

  load(path: string): unknown {
    if (isBuiltin(path)) return this.api.module(path.replace(/^node:/, ''));
    if (isShared(path)) return require(path);
    return this.modules.get(path)?.exports ?? this.elsewhere?.(path) ?? this.evaluate(path).exports;
  }

  private evaluate(path: string): Module {
    const source = sourceOf(path);
    const module: Module = { exports: {} };
    this.modules.set(path, module);
    const load = (name: string): unknown =>
      NATIVE.has(name) ? this.api.module(name) : this.load(resolve(source, name));
    const ownRequire = Object.assign(load, { resolve: source.require.resolve });
    const bodyWith = source.script.runInThisContext() as BodyWith;
    bodyWith(this.api.globals).call(module.exports, module.exports, ownRequire, module, path, dirname(path));
    return module;
  }
}

function resolve({ resolved, require }: Source, name: string): string {
  if (!resolved.has(name)) resolved.set(name, require.resolve(name));
  return resolved.get(name)!;
}

function sourceOf(path: string): Source {
  if (!sources.has(path)) {
    const head = `({ ${GLOBALS.join()} }) => function (exports, require, module, __filename, __dirname) {`;
    const script = new Script(`${head}${withTracking(codeOf(path), nameOf(path))}\n}`, path);
    sources.set(path, { script, require: createRequire(path), resolved: new Map() });
  }
  return sources.get(path)!;
}
