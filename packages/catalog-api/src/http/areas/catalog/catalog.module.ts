import type { ModuleMetadata } from '@nestjs/common';
import { CatalogController } from './catalog.controller';
import { CatalogService } from './catalog.service';

export const catalogArea: ModuleMetadata = {
  controllers: [CatalogController],
  providers: [CatalogService],
};
