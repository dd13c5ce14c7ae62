import type { ApplicationConfig } from '../options';
import { type Context, injectOnDemand } from './on-demand';

/** Schemas cannot be compared, so each options object is a configuration of its own. */
const tokens = new Map<ApplicationConfig | undefined, symbol>();

/**
 * Injects a `Config`, whose `current` is always the newest valid configuration. Without options it is that of the module. The
 * application does not start while the keys are not valid.
 */
export function InjectConfig(options?: ApplicationConfig): ParameterDecorator & PropertyDecorator {
  const token = tokens.get(options) ?? Symbol(`config ${options?.prefixes.join(', ') ?? 'of the module'}`);
  tokens.set(options, token);
  return injectOnDemand(token, {
    decorator: 'InjectConfig',
    members: ['current', 'changes'],
    create: (context) => load(context, options ?? context.options.config),
  });
}

function load({ tribune, lifetime: signal }: Context, options: ApplicationConfig | undefined): Promise<unknown> {
  if (!options)
    throw new TypeError('config: @InjectConfig() without options needs the option "config" of TribuneModule');
  return tribune.config({ ...options, signal });
}
