import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Returns the directory of HashiCorp's Helm chart, which `HASHICORP_CHART` names. */
export const consulChart = (): string => directoryWith('Chart.yaml', 'HASHICORP_CHART');

/** Returns the path of a program in the directory that `HASHICORP_PROGRAMS` names. */
export const hashicorpProgram = (name: string): string => join(directoryWith(name, 'HASHICORP_PROGRAMS'), name);

function directoryWith(file: string, variable: string): string {
  const directory = process.env[variable];
  if (!directory) throw new Error(`${variable} is not set: it must name a directory that contains ${file}`);
  if (!existsSync(join(directory, file))) throw new Error(`${variable}: there is no ${file} in ${directory}`);
  return resolve(directory);
}
