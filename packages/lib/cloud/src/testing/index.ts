export { MockService, type MockRequest, type MockResponse } from './mock-service';
export { ObjectStoreMock } from './object-store-mock';
