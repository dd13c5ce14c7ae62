import type * as CatalogApiModule from '@tribune/catalog-api';

/** The servers' own code validates and exports directories. */
export const directories: typeof CatalogApiModule.directories = () =>
  (require('@tribune/catalog-api') as typeof CatalogApiModule).directories();
