import 'reflect-metadata';
import type { DynamicModule, Type } from '@nestjs/common';
import { CoreModule } from './core/core.module';
import { GrpcModule } from './grpc/grpc.module';
import { AreasModule } from './http/areas/areas.module';
import { HttpModule } from './http/http.module';
import type { CatalogApiCollaborators } from './core/collaborators';
import { catalogApiDefaults } from './wiring/options';

const collaborators = {
  datacenters: {},
  tenancy: {},
  telemetry: {},
  watches: {},
} as unknown as CatalogApiCollaborators;
const options = { ...catalogApiDefaults, http: [], nodeName: 'n1', nodeId: '' };
const roots = [CoreModule.of(options, collaborators), GrpcModule, HttpModule.of(options, collaborators), AreasModule];

/** What Nest creates for a module and those that it imports. */
function classesOf(module: Type | DynamicModule): readonly Type[] {
  const isDynamic = 'module' in module;
  const partsOf = (kind: 'controllers' | 'imports' | 'providers'): readonly unknown[] =>
    (isDynamic ? module[kind] : Reflect.getMetadata(kind, module)) ?? [];
  const imported = partsOf('imports') as readonly (Type | DynamicModule)[];
  const own = [...partsOf('controllers'), ...partsOf('providers')].filter((part) => typeof part === 'function');
  return [isDynamic ? module.module : module, ...(own as Type[]), ...imported.flatMap(classesOf)];
}

const classes = new Map(roots.flatMap(classesOf).map((one) => [one.name, one]));

// Without a decorator on the class, Nest calls its constructor without arguments and says nothing.
test.each([...classes])('Nest knows the parameters of %s', (_, one) => {
  const known: readonly unknown[] = Reflect.getMetadata('design:paramtypes', one) ?? [];
  expect(known).toHaveLength(one.length);
});
