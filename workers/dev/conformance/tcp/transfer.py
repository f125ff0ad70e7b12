"""
One transfer between two TCP stacks of this kernel. Takes a case (see suite.ts) as JSON, and prints what happened.

Each end is a network namespace with a TUN device. The namespaces have no names, so they end with this process.
This process is also the link between the devices, and both programs.
"""
import ctypes, fcntl, heapq, itertools, json, os, select, socket, struct, subprocess, sys, time

CLONE_NEWNET = 0x40000000
TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
SO_SNDBUFFORCE, SO_RCVBUFFORCE = 32, 33
HEADER_BYTES = 52
AMPLE_BYTES = 1 << 25
SERVER = ('10.9.0.2', 5001)

case = json.loads(sys.argv[1])


def make_host(address):
    """Moves this process into a new namespace. Returns its device, a socket for the transfer, and a spare one."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
        sys.exit(f'No network namespace (root is needed): {os.strerror(ctypes.get_errno())}')
    device = os.open('/dev/net/tun', os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack('16sH', b'tun0', IFF_TUN | IFF_NO_PI))
    for name, value in {'tcp_sack': int(case['sack']), 'tcp_no_ssthresh_metrics_save': 0}.items():
        with open(f'/proc/sys/net/ipv4/{name}', 'w') as setting:
            setting.write(str(value))
    route = f"initcwnd {case['initialWindow']} quickack {int(not case['delayedAck'])}"
    if case['initialThreshold'] > 0:
        route += f" ssthresh lock {case['initialThreshold']}"
    commands = [
        f"link set tun0 mtu {case['segmentBytes'] + HEADER_BYTES} gso_max_segs 1 txqueuelen 10000 up",
        f'address add {address}/32 dev tun0',
        f'route add 10.9.0.0/24 dev tun0 {route}',
    ]
    subprocess.run(['ip', '-batch', '-'], input='\n'.join(commands), text=True, check=True)
    end = socket.socket()
    end.setblocking(False)
    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, case['congestionControl'].encode())
    return device, end, socket.socket()


def introduce(devices, client, server):
    """Opens and closes a connection: Linux applies a route's `ssthresh` only to a peer that it already knows."""

    def relay():
        while ready := select.select(devices, [], [], 0.1)[0]:
            for device in ready:
                os.write(devices[1 - devices.index(device)], os.read(device, 65536))

    server.bind((SERVER[0], SERVER[1] + 1))
    server.listen()
    client.setblocking(False)
    client.connect_ex(server.getsockname())
    relay()
    client.close()
    server.accept()[0].close()
    relay()


class Link:
    """Delays and loses packets, and counts the client's data segments."""

    def __init__(self, client_device, server_device):
        self.other = {client_device: server_device, server_device: client_device}
        self.client_device = client_device
        self.free_at = {client_device: 0, server_device: 0}
        self.queue, self.order = [], itertools.count()
        self.segments, self.resent, self.seen = 0, 0, set()

    def take(self, now):
        for device in self.other:
            try:
                while True:
                    self.carry(device, os.read(device, 65536), now)
            except BlockingIOError:
                pass

    def carry(self, device, packet, now):
        if packet[0] != 0x45 or packet[9] != socket.IPPROTO_TCP:
            return
        self.free_at[device] = max(now, self.free_at[device]) + len(packet) * 8 / case['bandwidth']
        due = self.free_at[device] + case['latencyMs'] / 1000
        has_data = len(packet) > 20 + (packet[32] >> 4) * 4
        if device == self.client_device and has_data:
            self.segments += 1
            self.resent += packet[24:28] in self.seen
            self.seen.add(packet[24:28])
            if self.segments in case['lose']:
                return
            if case['late'] and self.segments == case['late']['segment']:
                due += case['late']['byMs'] / 1000
        heapq.heappush(self.queue, (due, next(self.order), self.other[device], packet))

    def next_due(self):
        return self.queue[0][0] if self.queue else float('inf')

    def deliver(self):
        _, _, device, packet = heapq.heappop(self.queue)
        os.write(device, packet)


class Writer:
    """Connects, writes, and closes after the last byte."""

    def __init__(self, end):
        self.end, self.left, self.due, self.is_connected = end, case['bytes'], float('inf'), False
        end.setsockopt(socket.SOL_SOCKET, SO_SNDBUFFORCE, AMPLE_BYTES)
        end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, int(not case['nagle']))
        end.connect_ex(SERVER)

    def step(self, now):
        if not self.is_connected and select.select([], [self.end], [], 0)[1]:
            self.is_connected, self.due = True, now
        if now < self.due:
            return
        self.left -= self.end.send(bytes(min(self.left, case['writeBytes'] or self.left)))
        self.due += case['writeIntervalMs'] / 1000
        if self.left == 0:
            self.end.shutdown(socket.SHUT_WR)
            self.due = float('inf')


class Reader:
    """Accepts, and reads whatever is there from `readAfterMs` on."""

    def __init__(self, listener):
        self.listener, self.end, self.bytes, self.due = listener, None, 0, case['readAfterMs'] / 1000
        self.buffer = bytearray(case['bytes'])
        listener.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, case['receiveBuffer'])
        listener.bind(SERVER)
        listener.listen()

    def step(self, now):
        try:
            self.end = self.end or self.listener.accept()[0]
            # Linux limits the memory that segments take. The clamp limits their bytes, as Netsplit's buffer does.
            if case['receiveBuffer'] < AMPLE_BYTES:
                self.end.setsockopt(socket.IPPROTO_TCP, socket.TCP_WINDOW_CLAMP, case['receiveBuffer'])
            if now >= case['readAfterMs'] / 1000:
                self.bytes += self.end.recv_into(self.buffer, 0, socket.MSG_DONTWAIT)
        except BlockingIOError:
            pass
        if now >= self.due:
            self.due = float('inf')


def transfer():
    client_device, client, spare_client = make_host('10.9.0.1')
    server_device, server, spare_server = make_host(SERVER[0])
    if case['initialThreshold'] > 0:
        introduce([client_device, server_device], spare_client, spare_server)
    link, reader = Link(client_device, server_device), Reader(server)
    # The link has to be on time on a busy machine too. This process mostly sleeps.
    os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
    start = time.monotonic()
    clock = lambda: time.monotonic() - start
    writer = Writer(client)
    limit = float(sys.argv[2])
    while reader.bytes < case['bytes'] and clock() < limit:
        due = min(link.next_due(), writer.due, reader.due, limit)
        select.select(list(link.other), [], [], max(0, due - clock()))
        if link.next_due() <= clock():
            link.deliver()
        writer.step(clock())
        reader.step(clock())
        link.take(clock())
    read_ms = round(clock() * 1000) if reader.bytes == case['bytes'] else None
    return {'readMs': read_ms, 'segments': link.segments, 'resent': link.resent}


print(json.dumps(transfer()))
