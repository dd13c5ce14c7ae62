import { systemAuthorityWarnings, V8_TUNING_VARIABLE, v8WarningsOf } from '@tribune/platform';

const JITLESS =
  'V8 only interprets (--jitless), so this agent needs several times the CPU. The cause is usually MemoryDenyWriteExecute=yes in its unit';

/** What an operator should know about the environment of this process. */
export function hostWarnings(): readonly string[] {
  const isJitless = [...process.execArgv, process.env.NODE_OPTIONS ?? ''].some((options) =>
    options.includes('--jitless'),
  );
  return [
    ...systemAuthorityWarnings(),
    ...v8WarningsOf(process.env[V8_TUNING_VARIABLE], process.versions.node),
    ...(isJitless ? [JITLESS] : []),
  ];
}
