"""A member of a Patroni cluster without PostgreSQL. Prints a line when it becomes the leader, and keeps the lock."""

import os
import signal
import sys
import time
from pathlib import Path

from patroni.dcs import get_dcs
from patroni.exceptions import DCSError

name, port = sys.argv[1:]
api_port = os.environ.get("API_PORT", "8008")


def configuration():
    consul = {"host": f"127.0.0.1:{port}", "register_service": True, "service_check_interval": "1s"}
    if "TOKEN_FILE" in os.environ:
        consul["token"] = Path(os.environ["TOKEN_FILE"]).read_text().strip()
    # 20 seconds are the shortest time to live that Patroni allows.
    return {"scope": "pg", "name": name, "ttl": 20, "loop_wait": 1, "retry_timeout": 3, "consul": consul}


dcs = get_dcs(configuration())
signal.signal(signal.SIGHUP, lambda *_: dcs.reload_config(configuration()))
dcs.initialize(create_new=True, sysid="7")
leads = False
while True:
    role = "primary" if leads else "replica"
    address = {"conn_url": "postgres://127.0.0.1:5432/postgres", "api_url": f"http://127.0.0.1:{api_port}/patroni"}
    try:
        dcs.touch_member({"role": role, "state": "running", "version": "4.1.5", **address})
        cluster = dcs.get_cluster()
        if leads:
            leads = dcs.update_leader(cluster, 1)
        elif cluster.is_unlocked() and dcs.attempt_to_acquire_leader():
            leads = True
            print("leader", flush=True)
    except DCSError:
        # A slow machine. Patroni gives up the role, too, and goes on.
        leads = False
    time.sleep(0.5)
