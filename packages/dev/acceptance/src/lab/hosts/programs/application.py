"""Uses the local agent twice a second, on new connections, until SIGTERM. Then it prints a report as JSON.

The argument is a JSON object with the token and the probes, each of which is a list of a function's name and its arguments.
"""
import http.client, itertools, json, signal, socket, struct, sys, threading, time

PAUSE_SECONDS = 0.5
TIMEOUT_SECONDS = 60
LIFETIME_SECONDS = 3600
# The agent gives up on a DNS query after this time, which a start can exceed on shared cores. A resolver then asks again.
DNS_WAIT_SECONDS = 3
SERVFAIL = 2

options = json.loads(sys.argv[1])
report = {"requests": 0, "failures": [], "written": [], "longestSeconds": 0}
stopping = threading.Event()
numbers = itertools.count()


def connected(target):
    is_file = isinstance(target, str)
    connection = socket.socket(socket.AF_UNIX if is_file else socket.AF_INET)
    connection.settimeout(TIMEOUT_SECONDS)
    connection.connect(target if is_file else ("127.0.0.1", target))
    return connection


def request(method, path, target=8500):
    client = http.client.HTTPConnection("localhost")
    with connected(target) as client.sock:
        client.request(method, "/v1" + path, headers={"X-Consul-Token": options["token"]})
        response = client.getresponse()
        body = response.read()
    assert response.status == 200, f"{response.status} {body}"
    return json.loads(body)


def connect(target):
    connected(target).close()


def health(target=8500):
    assert request("GET", "/health/service/web?passing", target), "no instance"


def write():
    key = f"app/{options['name']}/{next(numbers)}"
    request("PUT", "/kv/" + key)
    report["written"].append(key)


def renew(session):
    request("PUT", "/session/renew/" + session)
    stopping.wait(2)


def dns(port=8600, attempts=1, may_repeat=True):
    began = time.monotonic()
    with socket.socket(type=socket.SOCK_DGRAM) as connection:
        connection.connect(("127.0.0.1", port))
        connection.settimeout(TIMEOUT_SECONDS / attempts)
        for _ in range(attempts):
            connection.send(struct.pack("!6H", 1, 0, 1, 0, 0, 0) + b"\3web\7service\6consul\0\0\1\0\1")
            try:
                _, flags, _, records = struct.unpack_from("!4H", connection.recv(4096))
            except TimeoutError:
                continue
            if may_repeat and flags & 15 == SERVFAIL and time.monotonic() - began >= DNS_WAIT_SECONDS:
                return dns(port, attempts, False)
            assert records > 0, f"no record, response code {flags & 15}"
            return
    raise TimeoutError()


def repeat(name, *arguments):
    while True:
        began = time.monotonic()
        try:
            globals()[name](*arguments)
        except Exception as error:
            report["failures"].append(f"{time.strftime('%T')} {name}: {error!r}")
        report["requests"] += 1
        if name != "renew":
            report["longestSeconds"] = max(report["longestSeconds"], time.monotonic() - began)
        if stopping.wait(PAUSE_SECONDS):
            return


signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
threads = [threading.Thread(target=repeat, args=probe) for probe in options["probes"]]
for thread in threads:
    thread.start()
print("started", flush=True)
signal.sigtimedwait([signal.SIGTERM], LIFETIME_SECONDS)
stopping.set()
for thread in threads:
    thread.join()
print(json.dumps(report))
