"""Uses py-consul with two agents of one cluster, and prints what it received."""

import json
import sys

import consul

first, second = (consul.Consul(port=int(port)) for port in sys.argv[1:])
seen = {}

seen["put"] = first.kv.put("app/color", "blue")
index, entry = second.kv.get("app/color")
seen["get"] = entry["Value"].decode()
seen["outdated"] = second.kv.put("app/color", "red", cas=entry["ModifyIndex"] - 1)
seen["current"] = second.kv.put("app/color", "red", cas=entry["ModifyIndex"])
seen["changed"] = first.kv.get("app/color", index=index, wait="10s")[1]["Value"].decode()

holder, other = first.session.create(name="a"), second.session.create(name="b")
seen["lock"] = first.kv.put("lock", "a", acquire=holder), second.kv.put("lock", "b", acquire=other)
first.session.destroy(holder)
seen["released"] = "Session" not in second.kv.get("lock")[1]

first.agent.service.register("web", port=80, tags=["v2"], check=consul.Check.ttl("10m"))
first.agent.check.ttl_pass("service:web")
seen["services"] = second.catalog.service("web")[1][0]["ServiceTags"]
seen["passing"] = [each["Service"]["Port"] for each in second.health.service("web", passing=True)[1]]
seen["members"] = sorted(member["Name"] for member in second.agent.members())
seen["peers"] = len(second.status.peers())
print(json.dumps(seen))
