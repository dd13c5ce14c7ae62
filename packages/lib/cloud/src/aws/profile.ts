import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Environment } from '../remote/request';

/** The settings of one profile in AWS's shared `config` and `credentials` files. */
export interface AwsProfile {
  readonly name: string;
  readonly settings: ReadonlyMap<string, string>;
}

/** Reads a profile, by default the one that `AWS_PROFILE` selects. A setting in `credentials` overrides the same one in `config`. */
export function readProfile(
  env: Environment,
  name = env['AWS_PROFILE'] || env['AWS_DEFAULT_PROFILE'] || 'default',
): AwsProfile {
  const config = textOf(env['AWS_CONFIG_FILE'] || join(homedir(), '.aws/config'));
  const credentials = textOf(env['AWS_SHARED_CREDENTIALS_FILE'] || join(homedir(), '.aws/credentials'));
  const settings = [
    ...(name === 'default' ? section(config, name) : []),
    ...section(config, `profile ${name}`),
    ...section(credentials, name),
  ];
  return { name, settings: new Map(settings) };
}

/** Both files are optional. */
function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

function section(text: string, title: string): readonly (readonly [string, string])[] {
  const settings: [string, string][] = [];
  let current = '';
  for (const line of text.split('\n').map((one) => one.trim())) {
    current = /^\[(.*?)\]/.exec(line)?.[1]?.trim().replace(/\s+/g, ' ') ?? current;
    const [, key, value] = /^(\w+)\s*=\s*(\S.*?)(?:\s+[#;].*)?$/.exec(line) ?? [];
    if (current === title && key !== undefined) settings.push([key.toLowerCase(), value!]);
  }
  return settings;
}
