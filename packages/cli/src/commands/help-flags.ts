export const HELP: ReadonlySet<string> = new Set(['-h', '-help', '--help']);
