import type { ModuleMetadata } from '@nestjs/common';
import { CoordinateController } from './coordinate.controller';
import { CoordinateSender } from './coordinate-sender';

export const coordinateArea: ModuleMetadata = {
  controllers: [CoordinateController],
  providers: [CoordinateSender],
};
