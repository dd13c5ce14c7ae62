import { endProcess } from '@tribune/platform/process';
import { runProgram } from './program';

void runProgram().then(endProcess);
