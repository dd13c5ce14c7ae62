const isGiven = (argv: readonly string[], flag: string): boolean =>
  argv.some((one) => new RegExp(`^--?${flag}(=|$)`).test(one));

/**
 * Whether a program gets the configuration of the agent, and not flags of its own. `health-runner` has a `--config-dir` among these, too,
 * and cannot do without `--state-address`.
 */
export function usesAgentFiles(name: string, argv: readonly string[], environment: NodeJS.ProcessEnv): boolean {
  const hasState = isGiven(argv, 'state-address') || environment.TRIBUNE_STATE_ADDRESS !== undefined;
  if (isGiven(argv, 'config-file') || isGiven(argv, 'hcl')) return true;
  return isGiven(argv, 'config-dir') && !(name === 'health-runner' && hasState);
}
