import { type FactoryProvider, Inject, type InjectionToken, type Type } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import type { Tribune } from '@tribune/client';
import { MODULE_OPTIONS } from '../module-definition';
import type { TribuneModuleOptions } from '../options';
import { LIFETIME, TRIBUNE } from './tokens';

export interface Context {
  readonly tribune: Tribune;
  readonly options: TribuneModuleOptions;
  readonly lifetime: AbortSignal;
}

/** A kind of value that a decorator injects. */
export interface Injection {
  /** The name of the decorator, for messages. */
  readonly decorator: string;
  /** The members through which classes use the value. */
  readonly members: readonly string[];
  readonly create: (context: Context) => unknown;
}

interface Demand extends Injection {
  /** Classes that have a value of this kind injected. */
  readonly classes: Set<Type>;
}

/** What the decorators of all loaded classes ask for. They run before Nest reads the module. */
const demands = new Map<InjectionToken, Demand>();

/** Injects what `create` returns. It is made once for each application that has one of the classes. */
export function injectOnDemand(token: InjectionToken, injection: Injection): ParameterDecorator & PropertyDecorator {
  const demand = demands.get(token) ?? { ...injection, classes: new Set() };
  demands.set(token, demand);
  return (target: object, key: string | symbol | undefined, index?: number) => {
    // Constructor parameters have the class as their target, properties its prototype.
    demand.classes.add((typeof target === 'function' ? target : target.constructor) as Type);
    Inject(token)(target, key, index!);
  };
}

export function demandedProviders(): FactoryProvider[] {
  return [...demands].map(([provide, demand]) => ({
    provide,
    inject: [ModulesContainer, TRIBUNE, MODULE_OPTIONS, LIFETIME],
    useFactory: (
      modules: ModulesContainer,
      tribune: Tribune,
      options: TribuneModuleOptions,
      lifetime: AbortController,
    ) => valueOf(demand, modules, { tribune, options, lifetime: lifetime.signal }),
  }));
}

/** A process can load classes of several applications, for example in tests, and one must not fail for those of another. */
async function valueOf(demand: Demand, modules: ModulesContainer, context: Context): Promise<unknown> {
  const { create, classes } = demand;
  if (hasOneOf(modules, classes)) return create(context);
  const names = [...classes].map(({ name }) => name).join(', ');
  if (!mayHaveMiddleware(modules, classes)) return unusable(demand, `add ${names} to the providers of a module`);
  try {
    return await create(context);
  } catch (error) {
    return unusable(demand, (error as Error).message);
  }
}

/** Modules name their middleware only after all providers have been created. */
const mayHaveMiddleware = (modules: ModulesContainer, classes: ReadonlySet<Type>): boolean =>
  [...classes].some(({ prototype }) => 'use' in prototype) &&
  [...modules.values()].some(({ metatype }) => 'configure' in metatype.prototype);

/** Returns a value whose first use fails with the reason. */
function unusable({ decorator, members }: Injection, reason: string): object {
  const get = (): never => {
    throw new Error(`@${decorator}() has injected nothing: ${reason}`);
  };
  return Object.defineProperties({}, Object.fromEntries(members.map((name) => [name, { get }])));
}

function hasOneOf(modules: ModulesContainer, classes: ReadonlySet<unknown>): boolean {
  for (const { providers, controllers, injectables } of modules.values())
    for (const { metatype } of [...providers.values(), ...controllers.values(), ...injectables.values()])
      if (isOneOf(metatype, classes)) return true;
  return false;
}

/** A subclass has what its base class has. */
function isOneOf(type: unknown, classes: ReadonlySet<unknown>): boolean {
  for (let one = type; typeof one === 'function'; one = Object.getPrototypeOf(one)) if (classes.has(one)) return true;
  return false;
}
