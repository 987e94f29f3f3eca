"""Clients for the cost check that send one request at a time."""
import contextlib
import random
import socket
import time

CONNECTIONS_PER_NODE = 16
# Fixed, so that a request bears equally many ticks on slow and fast machines.
MIX_RATE = 2_000
HASHES, LISTS, SORTED_SETS, MEMBERS = 2_000, 500, 100, 200


def encode(command):
    words = command.split()
    return f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)


class Connection:
    def __init__(self, address, password):
        self.socket = socket.create_connection(address, timeout=30)
        self.replies = self.socket.makefile("rb")
        self.call(f"AUTH {password}")

    def close(self):
        self.replies.close()
        self.socket.close()

    def send(self, *commands):
        self.socket.sendall("".join(map(encode, commands)).encode())

    def skip_reply(self):
        """Reads a reply, and returns its first line."""
        line = self.replies.readline()
        if not line or line.startswith(b"-") and not line.startswith(b"-MOVED"):
            raise SystemExit(f"A request failed: {line!r}")
        if line.startswith(b"$") and int(line[1:]) >= 0:
            self.replies.read(int(line[1:]) + 2)
        for _ in range(int(line[1:]) if line.startswith(b"*") else 0):
            self.skip_reply()
        return line

    def call(self, command):
        self.send(command)
        return self.skip_reply()


def collections():
    """The commands that make the collections of the mix."""
    fields = " ".join(f"f{field} {'x' * 20}" for field in range(10))
    members = " ".join(f"{member * 997} m{member}" for member in range(MEMBERS))
    return ([f"HSET hash:{key} {fields}" for key in range(HASHES)]
            + [f"RPUSH list:{key}{(' ' + 'x' * 60) * 20}" for key in range(LISTS)]
            + [f"ZADD zset:{key} {members}" for key in range(SORTED_SETS)])


def mix(count, strings, script_sha):
    """Requests as an application sends them, 85% of them reads. Always the same ones."""
    draw = random.Random(count)
    percent = {
        "GET key:{string:012}": 57,
        "HGETALL hash:{hash}": 10,
        "HGET hash:{hash} f3": 8,
        "LRANGE list:{list} 0 9": 4,
        "ZREVRANGE zset:{zset} 0 9 WITHSCORES": 3,
        "ZSCORE zset:{zset} m{member}": 3,
        "SET key:{string:012} {value} EX 3600": 6,
        "HSET hash:{hash} f3 {string:020}": 3,
        "LPUSH list:{list} {string:060}": 1,
        "LTRIM list:{list} 0 19": 1,
        "ZADD zset:{zset} {string} m{member}": 2,
        "EVALSHA {sha} 1 counter:{hash}": 2,
    }
    sizes = dict(string=strings, hash=HASHES, list=LISTS, zset=SORTED_SETS, member=MEMBERS)
    return [
        form.format(value="x" * 100, sha=script_sha,
                    **{name: draw.randrange(size) for name, size in sizes.items()})
        for form in draw.choices(list(percent), percent.values(), k=count)]


def send_paced(addresses, password, requests):
    """Sends a request on every connection, awaits the replies, and so on at MIX_RATE."""
    with contextlib.ExitStack() as stack:
        connections = [stack.enter_context(contextlib.closing(Connection(address, password)))
                       for address in addresses * CONNECTIONS_PER_NODE]
        begin = time.monotonic()
        for first in range(0, len(requests), len(connections)):
            time.sleep(max(0, begin + first / MIX_RATE - time.monotonic()))
            turn = list(zip(connections, requests[first:first + len(connections)]))
            for connection, request in turn:
                connection.send(request)
            for connection, _ in turn:
                connection.skip_reply()


def keys_led_elsewhere(cluster_address, password, candidates):
    with contextlib.closing(Connection(cluster_address, password)) as connection:
        return [key for key in candidates if connection.call(f"DEL {key}").startswith(b"-")]


def send_in_turn(address, password, requests):
    with contextlib.closing(Connection(address, password)) as connection:
        for request in requests:
            connection.call(request)
