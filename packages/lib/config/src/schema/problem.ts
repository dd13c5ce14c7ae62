import { CodedError } from '@tribune/platform';

/** One thing that is wrong with the configuration. */
export interface Problem {
  /** `services[0].checks[1].interval`, or '' when no single key is to blame. */
  readonly key: string;
  readonly message: string;
  /** File or flag with the problem, '' for the configuration as a whole. */
  readonly source: string;
  /** Of that file, counted from 1. */
  readonly line?: number;
}

/** Everything that is wrong with a configuration, found in one go. */
export class ConfigError extends CodedError<{ code: 'CONFIG_INVALID'; problems: readonly Problem[] }> {
  constructor(problems: readonly Problem[]) {
    super({ code: 'CONFIG_INVALID', problems }, problems.map(problemLine).join('\n'));
  }
}

export function problemLine({ key, message, source, line }: Problem): string {
  return [line === undefined ? source : `${source}:${line}`, key, message].filter((part) => part !== '').join(': ');
}
