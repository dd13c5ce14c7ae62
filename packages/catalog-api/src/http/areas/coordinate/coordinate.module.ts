import { Module } from '@nestjs/common';
import { CoordinateController } from './coordinate.controller';
import { CoordinateSender } from './coordinate-sender';
import { OwnWork } from '../../own-work';

@Module({ controllers: [CoordinateController], providers: [CoordinateSender] })
export class CoordinateModule {
  constructor(work: OwnWork, sender: CoordinateSender) {
    work.parts.push(sender);
  }
}
