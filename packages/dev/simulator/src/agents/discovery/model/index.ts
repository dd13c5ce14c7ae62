/** The reference model of discovery. It imports nothing and has no clock, so it also fits real hosts. */
export { AnswerChecker, type Answer, type Found, type InstanceReader, type Reader } from './answer-checker';
export { BOUNDS, WAN_BOUNDS } from './bounds';
export { Disturbances, type Disturbance, type Span } from './disturbances';
export { Fact, isCertain, type Change, type Knowledge } from './fact';
export { InstanceModel, STATUSES, WEIGHTS, type NodeModel, type Selection, type Status } from './instance';
export { ProbedCheck, type CheckRules } from './probed-check';
