import { CLOUD_METADATA_VARIABLE, V8_TUNING_VARIABLE } from '@tribune/platform';

/** The environment for processes of the agent. Its `TRIBUNE_` variables are its own options, except the one that holds for every process. */
export const childEnvironment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !name.startsWith('TRIBUNE_') || name === V8_TUNING_VARIABLE || name === CLOUD_METADATA_VARIABLE,
    ),
  );
