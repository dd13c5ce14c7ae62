import { setFlagsFromString } from 'node:v8';

/** Node warns that a flag which is changed at run time can crash the process, so flags are changed only on tested major versions. */
const TESTED_MAJORS = [26];

export const V8_TUNING_VARIABLE = 'TRIBUNE_V8_TUNING';

export interface V8Tuning {
  readonly isOn: boolean;
  /** Says why the variable has no effect. */
  readonly warning?: string;
}

const untestedText = (nodeVersion: string): string =>
  `V8 is tuned only on Node ${TESTED_MAJORS.join(', ')}, and this is Node ${nodeVersion}`;

/** Decides whether this process may change flags of V8. */
export function v8TuningOf(setting: string | undefined, nodeVersion: string): V8Tuning {
  const isTested = TESTED_MAJORS.includes(Number.parseInt(nodeVersion));
  if (!setting) return { isOn: isTested };
  const ignored = (why: string): V8Tuning => ({ isOn: isTested, warning: `${V8_TUNING_VARIABLE}: ignored, ${why}` });
  if (setting !== 'on' && setting !== 'off') return ignored(`expected "on" or "off", got ${JSON.stringify(setting)}`);
  if (!isTested) return ignored(untestedText(nodeVersion));
  return { isOn: setting === 'on' };
}

export const v8Tuning = v8TuningOf(process.env[V8_TUNING_VARIABLE], process.versions.node);

/** What the startup log says about the tuning. On an untested version of Node it is off, although nobody has asked for that. */
export function v8WarningsOf(setting: string | undefined, nodeVersion: string): readonly string[] {
  const { isOn, warning } = v8TuningOf(setting, nodeVersion);
  if (warning) return [warning];
  return isOn || setting ? [] : [`${untestedText(nodeVersion)}, so an idle agent uses more memory`];
}

/** Changes a flag of V8, unless tuning is off. */
export function setV8Flag(flag: string): void {
  if (!v8Tuning.isOn) return;
  setFlagsFromString(flag);
  // The loader of the bundle cannot import this module. It resets flags while it writes a code cache, and then repeats these.
  const changes = ((globalThis as Record<symbol, Set<string> | undefined>)[Symbol.for('tribune.v8Flags')] ??=
    new Set());
  changes.delete(flag);
  changes.add(flag);
}
