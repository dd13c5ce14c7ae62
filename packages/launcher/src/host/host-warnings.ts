import { statSync } from 'node:fs';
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

/** Operators start the agent by hand to see why its service fails, and so give it a further reason to fail. */
export function ownerWarnings(dataPath: string, userId = process.getuid?.()): readonly string[] {
  const owner = userId === 0 ? statSync(dataPath, { throwIfNoEntry: false })?.uid : undefined;
  if (!owner) return [];
  return [
    `this agent runs as root, so the owner of its data_dir cannot read new files until you run: chown -R ${owner} ${dataPath}`,
  ];
}
