"""Uses a client with default settings: loads every service by reflection, and reads large lists."""
import json
import sys

import grpc
from google.protobuf.descriptor_pool import DescriptorPool
from grpc_reflection.v1alpha.proto_reflection_descriptor_database import ProtoReflectionDescriptorDatabase
from tribune.catalog.v1 import catalog_pb2, catalog_pb2_grpc
from tribune.kv.v1 import kv_pb2, kv_pb2_grpc

channel = grpc.insecure_channel(sys.argv[1])
token = [("authorization", f"Bearer {sys.argv[2]}")]
kv, catalog = kv_pb2_grpc.KVStub(channel), catalog_pb2_grpc.CatalogStub(channel)


def paged(method, request, field):
    count, revisions = 0, set()
    request.page_size = 1_000_000
    while True:
        page = method(request, metadata=token)
        count += len(getattr(page, field))
        revisions.add(page.revision)
        kv.Put(kv_pb2.PutRequest(key="many/0", value=b"%d" % count), metadata=token)
        request.page_token = page.next_page_token
        if not request.page_token:
            assert len(revisions) == 1
            return count


def watched(method, request, field):
    count = 0
    for event in method(request, metadata=token):
        count += len(getattr(event.snapshot, field))
        if not event.snapshot.more:
            return count


database = ProtoReflectionDescriptorDatabase(channel)
pool = DescriptorPool(database)
print(json.dumps({
    "services": [pool.FindServiceByName(name).name for name in database.get_services()],
    "keys": [
        paged(kv.List, kv_pb2.ListRequest(prefix="many/"), "entries"),
        watched(kv.Watch, kv_pb2.WatchRequest(prefix="many/"), "entries"),
    ],
    "instances": [
        paged(catalog.Instances, catalog_pb2.InstancesRequest(service="many"), "instances"),
        watched(catalog.Watch, catalog_pb2.WatchRequest(service="many"), "instances"),
    ],
}))
