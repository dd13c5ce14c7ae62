import type { ModuleMetadata } from '@nestjs/common';
import { OpenApiController } from './openapi.controller';

export const openApiArea: ModuleMetadata = { controllers: [OpenApiController] };
