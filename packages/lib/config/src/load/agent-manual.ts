import { formatGoDuration } from '@tribune/http-api';
import { agentFields, leavesOf, type PathedLeaf } from '../schema/agent-fields';

/** A command's help, as the command line prints it. */
export interface Manual {
  /** After `Usage: tribune `. */
  readonly usage: string;
  /** Paragraphs indented by two spaces. */
  readonly about: string;
  readonly api: 'none';
  readonly flags: Readonly<Record<string, FlagText>>;
}

interface FlagText {
  readonly help: string;
  /** Missing for a switch. */
  readonly placeholder?: string;
}

const SPECIAL: Manual['flags'] = {
  'config-dir': {
    placeholder: 'value',
    help: "Path to a directory to read configuration files from. This will read every file ending in '.json' or '.hcl' in this directory in alphabetical order. Can be specified multiple times.",
  },
  'config-file': {
    placeholder: 'value',
    help: 'Path to a file in JSON or HCL format with a matching file extension. Can be specified multiple times.',
  },
  'config-format': {
    placeholder: 'string',
    help: "Config files are in this format irrespective of their extension. Must be 'hcl' or 'json'",
  },
  dev: { help: 'Starts the agent in development mode.' },
  hcl: { placeholder: 'value', help: 'hcl config fragment. Can be specified multiple times.' },
};

/** The help of `tribune agent`, from the same table that reads the flags. */
export function agentManual(): Manual {
  const documented = leavesOf(agentFields).filter(({ leaf }) => leaf.flag !== undefined && leaf.help !== undefined);
  return {
    usage: 'agent [options]',
    about: `  Starts the Tribune agent and runs until an interrupt is received. The
  agent represents a single node in a cluster.`,
    api: 'none',
    flags: { ...Object.fromEntries(documented.map(({ leaf }) => [leaf.flag!, textOf(leaf)])), ...SPECIAL },
  };
}

function textOf({ help, expects, default: value }: PathedLeaf['leaf']): FlagText {
  const isNotable = (typeof value === 'string' && value !== '') || (typeof value === 'number' && value > 0);
  const shown = expects === 'duration' ? formatGoDuration(value * 1e6) : value;
  return {
    help: isNotable ? `${help!.replace(/\.$/, '')}. Default: ${shown}` : help!,
    placeholder: expects === 'true or false' ? undefined : 'value',
  };
}
